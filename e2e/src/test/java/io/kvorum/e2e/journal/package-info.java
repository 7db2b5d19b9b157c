/** The main end-to-end tests with the journal in PostgreSQL, and clusters with mixed plug-ins. */
@NullMarked
package io.kvorum.e2e.journal;

import org.jspecify.annotations.NullMarked;

/** The console in a real browser. */
@NullMarked
package io.kvorum.e2e.docs.console;

import org.jspecify.annotations.NullMarked;

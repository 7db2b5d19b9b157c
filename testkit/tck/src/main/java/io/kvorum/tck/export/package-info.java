/** The contract tests for exporters. */
@NullMarked
package io.kvorum.tck.export;

import org.jspecify.annotations.NullMarked;

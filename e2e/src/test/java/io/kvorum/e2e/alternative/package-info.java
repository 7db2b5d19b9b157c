/** Repeats the main end-to-end suites with the optional plug-ins, and on another kind of machine. */
@NullMarked
package io.kvorum.e2e.alternative;

import org.jspecify.annotations.NullMarked;

/** The terminal of this process, by JLine. Only commands that need one load this. */
@NullMarked
package io.kvorum.ctl.terminal;

import org.jspecify.annotations.NullMarked;

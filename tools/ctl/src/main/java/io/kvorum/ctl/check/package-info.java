/** Commands that move many keys: trials of what a cluster can do, and mirrors. */
@NullMarked
package io.kvorum.ctl.check;

import org.jspecify.annotations.NullMarked;

/**
 * What commands print: for each answer of a server a {@link io.kvorum.ctl.output.View}, which knows all formats that the command has.
 */
@NullMarked
package io.kvorum.ctl.output;

import org.jspecify.annotations.NullMarked;

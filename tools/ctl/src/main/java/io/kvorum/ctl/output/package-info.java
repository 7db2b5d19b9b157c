/** Command output: each server response has a {@link io.kvorum.cli.output.View}, which implements all formats that the command supports. */
@NullMarked
package io.kvorum.ctl.output;

import org.jspecify.annotations.NullMarked;

/** The list of all commands, and the reference page that is generated from it. */
@NullMarked
package io.kvorum.ctl.command;

import org.jspecify.annotations.NullMarked;

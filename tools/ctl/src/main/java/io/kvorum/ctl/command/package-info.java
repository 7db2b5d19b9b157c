/** The list of all commands, and those that need no cluster. */
@NullMarked
package io.kvorum.ctl.command;

import org.jspecify.annotations.NullMarked;

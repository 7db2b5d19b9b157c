/** Runs a tool as a process: its arguments, environment, terminal, signals and exit status. */
@NullMarked
package io.kvorum.cli.process;

import org.jspecify.annotations.NullMarked;

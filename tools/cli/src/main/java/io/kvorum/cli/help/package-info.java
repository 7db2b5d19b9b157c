/** The commands that describe a tool: help, version and shell completion. */
@NullMarked
package io.kvorum.cli.help;

import org.jspecify.annotations.NullMarked;

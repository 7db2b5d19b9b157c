/**
 * {@code shell}: many commands on one connection. Lines from a pipe need no terminal, and load nothing of JLine, which is behind
 * {@link io.kvorum.ctl.shell.Prompt} only.
 */
@NullMarked
package io.kvorum.ctl.shell;

import org.jspecify.annotations.NullMarked;

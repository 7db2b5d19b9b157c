package io.kvorum.ctl.terminal;

import org.jline.terminal.Terminal;

/** Surroundings that have opened the terminal already: a process can do that only once. */
public interface TerminalOwner {
    /** The terminal, which its owner closes. */
    Terminal terminal();
}

package io.kvorum.ctl.terminal;

import io.kvorum.ctl.cli.Invocation;
import java.io.IOException;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;

/** The terminal of this process: that of its owner if there is one, or else opened here and closed at the end. */
public record OpenedTerminal(Terminal terminal, boolean isOwn) implements AutoCloseable {
    /** Opens it, unless that was done. */
    public static OpenedTerminal of(Invocation invocation) throws IOException {
        if (invocation.process() instanceof TerminalOwner owner) {
            return new OpenedTerminal(owner.terminal(), false);
        }
        // "stty" does what other providers need native code for.
        return new OpenedTerminal(
                TerminalBuilder.builder()
                        .system(true)
                        .provider("exec")
                        .nativeSignals(true)
                        .build(),
                true);
    }

    @Override
    public void close() throws IOException {
        if (isOwn) {
            terminal.close();
        }
    }
}

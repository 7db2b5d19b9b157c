package io.kvorum.ctl.terminal;

import io.kvorum.cli.Invocation;
import io.kvorum.cli.Windows;
import java.io.IOException;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;

/** The process's terminal: borrowed from a {@link TerminalOwner} if there is one, otherwise opened here and closed afterwards. */
public record OpenedTerminal(Terminal terminal, boolean isOwn) implements AutoCloseable {
    /** Whether there is a terminal that can be controlled. A Windows console would need native code. */
    public static boolean isAvailable(Invocation invocation) {
        return invocation.process().hasTerminal() && !Windows.isCurrent();
    }

    /** Opens the terminal, unless it is already open. */
    public static OpenedTerminal of(Invocation invocation) throws IOException {
        if (invocation.process() instanceof TerminalOwner owner) {
            return new OpenedTerminal(owner.terminal(), false);
        }
        // The exec provider runs stty, whereas the other providers need native code.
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

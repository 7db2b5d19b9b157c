package io.kvorum.ctl.cli;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** What a process has beside its streams: signals, a terminal, programs that it starts. */
public interface Surroundings {
    /**
     * Runs something when the program is asked to end, by Ctrl-C or by SIGTERM. The exit status is then the one that it gives. Only the
     * last one counts.
     */
    void onInterrupt(Interruption interruption);

    /** Whether people read standard error on a terminal. */
    boolean hasTerminal();

    /** How wide the window is; 0 if output goes elsewhere. */
    int columns();

    /** Asks for a password without echoing it; null if standard input is not a terminal. */
    @Nullable
    String askPassword(String prompt);

    /** Lets a program write to the same outputs as this one, runs it, and waits for its end; its exit status. */
    int run(ProcessBuilder program) throws IOException, InterruptedException;

    /** Ends the program from another thread than the command's. */
    void end(Failure failure);

    /** What is done at the request to end. */
    @FunctionalInterface
    interface Interruption {
        /** Does it; gives the exit status. */
        int run();
    }
}

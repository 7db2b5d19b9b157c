package io.kvorum.cli;

import org.jspecify.annotations.Nullable;

/** Surroundings for a command line that runs embedded in another program: there is no terminal, and there are no signals. */
public final class NoProcess implements Surroundings {
    @Override
    public void onInterrupt(Interruption interruption) {
        // An embedded command is never interrupted.
    }

    @Override
    public boolean hasTerminal() {
        return false;
    }

    @Override
    public int columns() {
        return 0;
    }

    @Override
    public @Nullable String askPassword(String prompt) {
        return null;
    }

    @Override
    public int run(ProcessBuilder program) {
        throw new UnsupportedOperationException("no program is started here");
    }

    @Override
    public void end(Failure failure) {
        throw failure;
    }
}

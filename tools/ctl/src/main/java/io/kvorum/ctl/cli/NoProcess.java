package io.kvorum.ctl.cli;

import org.jspecify.annotations.Nullable;

/** Surroundings of a command line that another program runs within itself: there is no terminal, and nobody interrupts. */
public final class NoProcess implements Surroundings {
    @Override
    public void onInterrupt(Interruption interruption) {
        // It never comes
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

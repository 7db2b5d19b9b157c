package io.kvorum.utl;

/** Starts the program as a process. */
public final class Main {
    private Main() {}

    /**
     * Runs a command line and exits.
     *
     * @param arguments the program name, followed by the command-line arguments
     */
    public static void main(String[] arguments) {
        new OfflineProgram().executeAndExit(arguments);
    }
}

package io.kvorum.utl;

/** Starts the program as a process. */
public final class Main {
    private Main() {}

    /**
     * Runs a command line, and ends the process.
     *
     * @param arguments the name by which the program was called, and what was typed after it
     */
    public static void main(String[] arguments) {
        io.kvorum.ctl.Main.run(arguments, Commands.of(arguments[0]));
    }
}

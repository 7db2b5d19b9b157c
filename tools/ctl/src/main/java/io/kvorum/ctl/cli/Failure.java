package io.kvorum.ctl.cli;

/** The end of a command that failed: what it says, and the exit status that scripts know it by (T11). */
public final class Failure extends RuntimeException {
    /** The request failed, or the command line cannot be read. */
    public static final int ERROR = 1;

    /** No connection could be set up. */
    public static final int BAD_CONNECTION = 2;

    /** What was typed or piped in cannot be read. */
    public static final int INVALID_INPUT = 3;

    /** A value, or a combination of flags, that is not supported. */
    public static final int BAD_FEATURE = 4;

    /** Interrupted, or cancelled by the server. */
    public static final int INTERRUPTED = 5;

    /** Missing, superfluous or contradicting arguments. */
    public static final int BAD_ARGUMENTS = 128;

    private static final long serialVersionUID = 1;

    private final int status;

    /**
     * @param status exit status
     * @param message what is printed after {@code Error: }; empty if all has been said
     */
    public Failure(int status, String message) {
        super(message, null, false, false);
        this.status = status;
    }

    /** Arguments that the command does not take. */
    public static Failure badArguments(String message) {
        return new Failure(BAD_ARGUMENTS, message);
    }

    /** Fails unless the arguments are as they must be. */
    public static void require(boolean given, String message) {
        if (!given) {
            throw badArguments(message);
        }
    }

    /** The exit status. */
    public int status() {
        return status;
    }

    /** What is printed after {@code Error: }; empty if all has been said. */
    public String message() {
        return String.valueOf(getMessage());
    }
}

package io.kvorum.tls;

/** A file that cannot be used; the message is a sentence that names it, its setting and the reason. */
final class WrongFileException extends Exception {
    private static final long serialVersionUID = 1L;

    WrongFileException(NamedFile file, String reason) {
        super(file + " " + reason);
    }

    WrongFileException(NamedFile file, String reason, Exception cause) {
        super(file + " " + reason + ": " + cause.getMessage(), cause);
    }
}

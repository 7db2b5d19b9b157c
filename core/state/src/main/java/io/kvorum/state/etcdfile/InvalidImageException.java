package io.kvorum.state.etcdfile;

/** A file is no snapshot of etcd, or a damaged one; the message says where. */
public final class InvalidImageException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    InvalidImageException(String message) {
        super(message);
    }

    /** @param detail what does not fit, for whoever knows the format */
    static InvalidImageException damaged(String detail) {
        return new InvalidImageException("the file is damaged: " + detail);
    }
}

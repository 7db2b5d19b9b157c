package io.kvorum.transport.grpc.http2;

/** A stream as its connection sees it, with its two windows. On the event loop. */
abstract sealed class ServedStream permits GrpcStream, HttpStream {

    final int id;
    final GrpcConnection connection;
    final ConnectionWriter writer;

    /** So many bytes the client takes now. */
    long window;

    /** What {@link #window} would be if nothing had been sent. */
    private long granted;

    /** Whether the client has sent END_STREAM or RST_STREAM. */
    boolean endedByClient;

    /** Bytes of the stream's own window that the client does not know to be free again. */
    private int unreturned;

    ServedStream(int id, GrpcConnection connection, int window) {
        this.id = id;
        this.connection = connection;
        this.writer = connection.writer();
        this.window = window;
        this.granted = window;
    }

    /**
     * Takes a part of what the client sends.
     *
     * @param windowBytes how much of the stream's window it has taken
     */
    abstract void receive(byte[] bytes, int from, int end, int windowBytes, boolean last);

    /** The client has sent all. */
    abstract void halfClose();

    /** Whether something waits that the stream's own window has room for. */
    abstract boolean canSend();

    /**
     * Sends one frame of what waits.
     *
     * @param bytesMax of the frame
     * @return its bytes; 0 if nothing is left, or the client does not want it yet
     */
    abstract int sendFrame(int bytesMax);

    /** The whole answer has left. */
    abstract void complete();

    /** The stream ends without its whole answer, unless it has ended already. */
    abstract void cancel();

    /** Changes the send window; false if it overflows. Sends nothing, see {@link #sendWaiting}. */
    final boolean widen(long gain) {
        window += gain;
        granted += gain;
        return window <= Integer.MAX_VALUE;
    }

    final boolean hasSentData() {
        return window != granted;
    }

    /** Sends what has waited for the window. */
    final void sendWaiting() {
        if (canSend()) {
            writer.queue(this);
        }
    }

    /** Lets the client send as much again. */
    final void returnWindow(int bytes) {
        unreturned += bytes;
        if (unreturned > GrpcConnection.WINDOW_BYTES / 2) {
            connection.returnWindow(id, unreturned);
            unreturned = 0;
        }
    }
}

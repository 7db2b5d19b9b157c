package io.kvorum.client.http2;

import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.StatusCode;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The streams of a connection and their send windows. Thread-safe; its monitor also guards the streams.
 *
 * <p>Handling a frame touches only the streams that it ends or may unblock, so its cost does not grow with the number of open calls.
 */
final class StreamTable {
    /** The server's name, for messages. */
    final String name;

    volatile @Nullable Runnable onUnblocked;

    private final ChannelSocket wire;
    private final NavigableMap<Integer, Http2Stream> streams = new TreeMap<>();

    /** Senders that wait for their stream's window. */
    private final Set<Http2Stream> waitingForStream = new LinkedHashSet<>();

    /** Senders that wait for the connection's window, in FIFO order. */
    private final Set<Http2Stream> waitingForConnection = new LinkedHashSet<>();

    private long connectionWindow = Frames.DEFAULT_WINDOW;
    private int initialWindow = Frames.DEFAULT_WINDOW;

    /** The initial window in the server's latest SETTINGS frame, which may not have been acknowledged yet. */
    private int announcedWindow = Frames.DEFAULT_WINDOW;

    /** No stream's {@link Http2Stream#windowChange} is larger. */
    private long windowChangeMax;

    private int streamsMax = Integer.MAX_VALUE;
    private int lastId = -1;

    /** The lowest last stream id of any GOAWAY: all streams above it have failed. */
    private int lastAccepted = Integer.MAX_VALUE;

    private boolean draining;

    /** @param name of the server, for messages */
    StreamTable(String name, ChannelSocket wire) {
        this.name = name;
        this.wire = wire;
    }

    /** Creates a stream; null if the connection has no room, or the socket is congested. */
    synchronized @Nullable Http2Stream register(Http2Connection connection, Deadline deadline) {
        if (!hasRoom() || isBlocked()) {
            return null;
        }
        lastId += 2;
        if (lastId == Integer.MAX_VALUE) {
            stopAccepting();
        }
        Http2Stream stream = new Http2Stream(lastId, deadline, connection, this);
        streams.put(lastId, stream);
        return stream;
    }

    /** A server that allows no streams at all is waited for, because a further connection would not help. */
    synchronized boolean hasRoom() {
        return !draining && streams.size() < Math.max(1, streamsMax);
    }

    synchronized boolean isBlocked() {
        return !draining && (streamsMax == 0 || wire.isCongested());
    }

    private void signalUnblocked() {
        Runnable listener = onUnblocked;
        if (listener != null) {
            listener.run();
        }
    }

    /** A congested socket counts as an exhausted window, so that callers wait where a deadline or a cancellation reaches them. */
    private long sharedWindow() {
        return wire.isCongested() ? 0 : connectionWindow;
    }

    /** Wakes the callers that wait for a congested socket. */
    synchronized void drained() {
        signalUnblocked();
        wakeNextSender();
    }

    private long window(Http2Stream stream) {
        return initialWindow + stream.windowChange;
    }

    /** Senders are woken one at a time; each passes the turn on while some of the connection's window is left. */
    private void wakeNextSender() {
        if (sharedWindow() > 0 && !waitingForConnection.isEmpty()) {
            waitingForConnection.iterator().next().wake();
        }
    }

    /**
     * Reserves send window for at most one frame. Returns the reserved bytes; -1 if the stream has ended; or 0 if a window is exhausted, and
     * then wakes the stream later. A stream keeps its turn until its message is complete.
     */
    synchronized int claim(Http2Stream stream, int wanted, boolean last) {
        long allowed = stream.isFinished() ? -1 : Math.max(0, Math.min(sharedWindow(), window(stream)));
        int count = (int) Math.min(Math.min(wanted, Frames.DEFAULT_FRAME), allowed);
        if (count > 0) {
            connectionWindow -= count;
            stream.windowChange -= count;
            stream.asked |= count == wanted;
            stream.requestsEnded |= last && count == wanted;
        }
        if (count < 0 || count == wanted) {
            stopWaiting(stream);
        } else if (count == 0 && window(stream) <= 0) {
            stopWaiting(stream);
            waitingForStream.add(stream);
        } else if (count == 0) {
            waitingForConnection.add(stream);
        }
        return count;
    }

    /** Passes the turn on to the next sender. */
    synchronized void stopWaiting(Http2Stream stream) {
        waitingForStream.remove(stream);
        if (waitingForConnection.remove(stream)) {
            wakeNextSender();
        }
    }

    synchronized void settings(Map<Integer, Integer> values) {
        int limit = values.getOrDefault(Frames.MAX_CONCURRENT_STREAMS, streamsMax);
        limit = limit < 0 ? Integer.MAX_VALUE : limit;
        if (limit > streamsMax) {
            signalUnblocked();
        }
        streamsMax = limit;
        int window = values.getOrDefault(Frames.INITIAL_WINDOW_SIZE, initialWindow);
        if (window > initialWindow) {
            for (Http2Stream stream : waitingForStream) {
                stream.wake();
            }
            waitingForStream.clear();
        }
        initialWindow = window;
    }

    /** The streams are searched only if one may overflow. */
    synchronized void checkInitialWindow(int window) throws ProtocolViolation {
        announcedWindow = window;
        if (window + windowChangeMax > Integer.MAX_VALUE) {
            windowChangeMax = 0;
            for (Http2Stream stream : streams.values()) {
                windowChangeMax = Math.max(windowChangeMax, stream.isFinished() ? 0 : stream.windowChange);
            }
            checkWindow(window + windowChangeMax);
        }
    }

    private static void checkWindow(long window) throws ProtocolViolation {
        if (window > Integer.MAX_VALUE) {
            throw new ProtocolViolation(
                    ProtocolViolation.FLOW_CONTROL_ERROR, "the server raised a flow-control window above its maximum");
        }
    }

    /** The stream that a frame refers to; null if the caller has closed it. */
    private @Nullable Http2Stream find(int id) throws ProtocolViolation {
        if (id > lastId || id % 2 == 0) {
            throw new ProtocolViolation(
                    ProtocolViolation.PROTOCOL_ERROR,
                    "the server sent a frame on stream " + id + ", which was never opened");
        }
        return streams.get(id);
    }

    synchronized void window(int id, int increment) throws ProtocolViolation {
        Http2Stream stream = id == 0 ? null : find(id);
        if (id == 0) {
            checkWindow(connectionWindow + increment);
            connectionWindow += increment;
            wakeNextSender();
        } else if (stream != null && !stream.isFinished()) {
            checkWindow(announcedWindow + stream.windowChange + increment);
            stream.windowChange += increment;
            windowChangeMax = Math.max(windowChangeMax, stream.windowChange);
            if (waitingForStream.remove(stream)) {
                stream.wake();
            }
        }
    }

    /** Returns the stream that has received the headers; null if the caller has closed it. */
    synchronized @Nullable Http2Stream headers(int id, Map<String, String> headers, boolean last)
            throws ProtocolViolation {
        Http2Stream stream = find(id);
        if (stream != null) {
            stream.headers(headers, last);
            if (last) {
                stream.end();
            }
        }
        return stream;
    }

    /** Returns the stream that has received the data; null if the caller has closed it. */
    synchronized @Nullable Http2Stream data(int id, byte[] payload, int from, int count, int whole, boolean last)
            throws ProtocolViolation {
        Http2Stream stream = find(id);
        if (stream != null) {
            if (!stream.data(payload, from, count, whole)) {
                throw new ProtocolViolation(
                        ProtocolViolation.FLOW_CONTROL_ERROR, "the server exceeded the flow-control window");
            }
            if (last) {
                stream.end();
            }
        }
        return stream;
    }

    /** Whether more of the response is expected. */
    synchronized boolean isReceiving(Http2Stream stream) {
        return !stream.isFinished();
    }

    synchronized void reset(int id, int reason) throws ProtocolViolation {
        Http2Stream stream = find(id);
        if (stream != null) {
            stream.resetByServer = true;
            if (reason == Frames.CANCEL && stream.callDeadline.passed()) {
                // Servers cancel a call at its deadline, and that frame can arrive before the waiting caller wakes
                // up.
                stream.fail(Deadline.exceeded(null));
            } else {
                String text = name + " reset the stream with HTTP/2 error code " + reason;
                stream.fail(StatusCode.UNAVAILABLE, text, reason == Frames.REFUSED_STREAM, null);
            }
        }
    }

    /**
     * Stops new calls, and fails the streams above {@code last}, which the server has not processed.
     *
     * @return whether the table is empty
     */
    synchronized boolean leave(int last, String reason) {
        stopAccepting();
        if (last < lastAccepted) {
            for (Http2Stream stream :
                    streams.subMap(last, false, lastAccepted, true).values()) {
                stream.fail(StatusCode.UNAVAILABLE, name + " is closing the connection" + reason, true, null);
            }
            lastAccepted = last;
        }
        return streams.isEmpty();
    }

    /** Removes a stream that the caller no longer needs, unless it must be reset; false if it must. */
    synchronized boolean removeIfClosed(Http2Stream stream) {
        return !(streams.containsKey(stream.id) && stream.needsReset()) && !remove(stream);
    }

    /**
     * Removes a stream that the caller no longer needs. If it may have to be reset, the caller must hold the output lock.
     *
     * @return whether the stream must be reset, because the server still considers it open
     */
    synchronized boolean remove(Http2Stream stream) {
        boolean needsReset = streams.remove(stream.id) != null && stream.needsReset();
        stopWaiting(stream);
        stream.fail(StatusCode.CANCELED, ErrorCode.CONTEXT_CANCELED.text(), false, null);
        return needsReset;
    }

    /** Whether the connection has no calls and accepts no new ones. */
    synchronized boolean done() {
        return draining && streams.isEmpty();
    }

    /** Whether no call is in progress. */
    synchronized boolean idle() {
        return streams.isEmpty();
    }

    /** Fails all calls and accepts no new ones. */
    synchronized void failAll(String reason, @Nullable Throwable cause) {
        stopAccepting();
        for (Http2Stream stream : streams.values()) {
            stream.fail(StatusCode.UNAVAILABLE, reason, false, cause);
        }
    }

    private void stopAccepting() {
        draining = true;
        signalUnblocked();
    }

    /** Whether the connection accepts new calls. */
    synchronized boolean usable() {
        return !draining;
    }
}

package io.kvorum.simulation.diagram;

import io.kvorum.spi.MemberId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * A line of a trace, and a row of a diagram.
 *
 * @param number consecutive within a run, so that a gap shows how many events were omitted
 * @param members those concerned; for a message, the sender and the receiver
 * @param text evaluated only if the event is shown
 * @param states of all members after the event
 * @param arrival when a message was first delivered; {@link Long#MAX_VALUE} until then
 */
public record TraceEvent(
        long number,
        long nanoseconds,
        Kind kind,
        List<MemberId> members,
        Supplier<String> text,
        Map<MemberId, State> states,
        AtomicLong arrival) {
    /** What happened. */
    public enum Kind {
        NOTE,
        MESSAGE,
        FAULT,
        ELECTION,
        VIOLATION
    }

    /** What a member's line shows. */
    public enum State {
        DOWN,
        RUNNING,
        LEADING
    }

    String time() {
        return String.format(Locale.ROOT, "%.4f s", nanoseconds / 1e9);
    }

    /** The text, with the sender and the receiver of a message. */
    public String description() {
        return kind == Kind.MESSAGE
                ? members.get(0) + " -> " + members.get(1)
                        + (arrival.get() == Long.MAX_VALUE ? " (not delivered) " : " ") + text.get()
                : text.get();
    }

    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%12s  %s", time(), description());
    }
}

package io.kvorum.engine.watch.delivery;

import com.google.protobuf.ByteString;
import io.kvorum.api.Sink;
import io.kvorum.api.answer.EncodedEvents;
import io.kvorum.api.answer.WatchAnswer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ObjIntConsumer;

/**
 * The responses of a stream that wait for its sink. Once there is a backlog, the events of a watcher are merged into one response with
 * several revisions, like a catch-up response (R177, R181). A gRPC stream accepts only about 32 KiB before it has to become ready again, so
 * without merging, a watcher of large values would get one or two events per round trip. Home executor only.
 */
final class UnsentResponses {
    /** A smaller backlog keeps one revision per response (R180). */
    private static final int BACKLOG_BYTES_MIN = 128 * 1024;

    /** Below the smallest size at which a response must be fragmented (R189). */
    private static final int MERGED_BYTES_MAX = 500 * 1024;

    private static final int MERGED_EVENTS_MAX = 1_000;

    private final ObjIntConsumer<WatchAnswer> onSent;
    private final ArrayDeque<Batch> batches = new ArrayDeque<>();

    /** By watch ID, the last batch if it may still grow. */
    private final Map<Long, Batch> growing = new HashMap<>();

    private long bytes;

    /** @param onSent gets each added response with its charge when the sink has taken its content */
    UnsentResponses(ObjIntConsumer<WatchAnswer> onSent) {
        this.onSent = onSent;
    }

    boolean isEmpty() {
        return batches.isEmpty();
    }

    void add(WatchAnswer response, int charge) {
        bytes += response.encodedSize();
        if (response.events().isEmpty() || response.fragment()) {
            // No event may overtake a progress notification, a cancellation or a fragment.
            growing.clear();
            batches.add(new Batch(response, charge));
            return;
        }
        Batch batch = growing.get(response.watchId());
        if (batch != null && bytes > BACKLOG_BYTES_MIN && batch.hasRoomFor(response)) {
            batch.add(response, charge);
        } else {
            batch = new Batch(response, charge);
            batches.add(batch);
            growing.put(response.watchId(), batch);
        }
    }

    /** Offers responses until none is left or the sink is full. */
    void offerTo(Sink<WatchAnswer> sink) {
        while (!batches.isEmpty() && batches.element().offerTo(sink)) {
            Batch batch = batches.remove();
            growing.remove(batch.last().watchId(), batch);
            bytes -= batch.bytes;
            batch.parts.forEach(part -> onSent.accept(part.response, part.charge));
        }
    }

    /** Drops all responses, and returns the sum of their charges. */
    long clear() {
        long charges = batches.stream()
                .flatMap(batch -> batch.parts.stream())
                .mapToLong(Part::charge)
                .sum();
        batches.clear();
        growing.clear();
        bytes = 0;
        return charges;
    }

    private record Part(WatchAnswer response, int charge) {}

    /** Consecutive responses of one watcher that are sent as one. */
    private static final class Batch {
        private final List<Part> parts = new ArrayList<>(1);
        private long bytes;
        private int events;

        Batch(WatchAnswer first, int charge) {
            add(first, charge);
        }

        void add(WatchAnswer response, int charge) {
            parts.add(new Part(response, charge));
            bytes += response.encodedSize();
            events += response.events().count();
        }

        boolean hasRoomFor(WatchAnswer response) {
            return bytes + response.encodedSize() <= MERGED_BYTES_MAX
                    && events + response.events().count() <= MERGED_EVENTS_MAX;
        }

        WatchAnswer last() {
            return parts.get(parts.size() - 1).response;
        }

        boolean offerTo(Sink<WatchAnswer> sink) {
            // Merging copies small events, so it waits until the sink is likely to take them.
            return parts.size() == 1 ? sink.offer(last()) : sink.isReady() && sink.offer(merged());
        }

        private WatchAnswer merged() {
            List<ByteString> all = new ArrayList<>(events);
            for (Part part : parts) {
                for (int i = 0; i < part.response.events().count(); i++) {
                    all.add(part.response.events().event(i));
                }
            }
            return WatchAnswer.events(last().header(), last().watchId(), EncodedEvents.of(all));
        }
    }
}

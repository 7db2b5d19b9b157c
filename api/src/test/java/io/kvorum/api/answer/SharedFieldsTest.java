package io.kvorum.api.answer;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.UnsafeByteOperations;
import com.sun.management.ThreadMXBean;
import io.kvorum.api.etcdserverpb.WatchResponse;
import io.kvorum.api.mvccpb.Event;
import io.kvorum.api.mvccpb.KeyValue;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

/** Events share large rows, keep no other bytes alive, and have the bytes that protobuf would write. */
final class SharedFieldsTest {
    private static final Header HEADER = new Header(1, 2, 30, 4);
    private static final ByteString KEY = ByteString.copyFromUtf8("key");
    private static final int POD_BYTES = 30_000;

    /** With the rest of a row, some lie on either side of the sharing threshold, and of the limits of a length's varint. */
    private static final int[] VALUE_BYTES = {0, 100, 2_020, 2_040, 16_360, POD_BYTES};

    private static final List<Function<ByteString, ByteString>> EVENTS_OF_A_ROW = List.of(
            row -> Events.put(row, null),
            row -> Events.put(row, KEY),
            row -> Events.put(KEY, row),
            row -> Events.delete(KEY, 5, row));

    private static ByteString block(ByteString... events) {
        return EncodedEvents.of(List.of(events)).block();
    }

    /** Overwrites the array, which only a test may do. */
    private static boolean keepsAlive(ByteString bytes, byte[] array) {
        byte[] before = bytes.toByteArray();
        Arrays.fill(array, (byte) (array[0] + 1));
        return !Arrays.equals(before, bytes.toByteArray());
    }

    @Test
    void rowsAboveTwoKibibytesAreShared() {
        ByteString small = Events.delete(KEY, 4, null);
        for (Function<ByteString, ByteString> event : EVENTS_OF_A_ROW) {
            for (int size : new int[] {2_048, 2_049}) {
                byte[] row = new byte[size];
                ByteString block = block(small, event.apply(UnsafeByteOperations.unsafeWrap(row)), small);
                assertThat(keepsAlive(block, row)).as("%d bytes", size).isEqualTo(size > 2_048);
            }
        }
    }

    @Test
    void aRowThatIsPartOfALargerArrayIsCopied() {
        byte[] page = new byte[POD_BYTES + 1];
        for (Function<ByteString, ByteString> event : EVENTS_OF_A_ROW) {
            for (int offset = 0; offset <= 1; offset++) {
                ByteString row = UnsafeByteOperations.unsafeWrap(page, offset, POD_BYTES);
                assertThat(keepsAlive(block(event.apply(row)), page)).isFalse();
            }
        }
    }

    @Test
    void anEventThatIsPartOfALargerArrayIsCopied() {
        byte[] events = new byte[2 * POD_BYTES];
        assertThat(keepsAlive(block(UnsafeByteOperations.unsafeWrap(events, 0, POD_BYTES)), events))
                .isFalse();
    }

    @Test
    void aBlockOfSomeEventsOfAnotherSharesTheirRows() {
        byte[] kept = new byte[POD_BYTES];
        ByteString small = Events.put(ByteString.copyFrom(new byte[2_000]), null);
        EncodedEvents all = EncodedEvents.of(List.of(
                Events.put(ByteString.copyFrom(new byte[POD_BYTES]), null),
                small,
                small,
                Events.put(UnsafeByteOperations.unsafeWrap(kept), null)));

        ByteString part = block(all.event(2), all.event(3));

        assertThat(keepsAlive(part, kept)).isTrue();
    }

    @Test
    void encodingAndMergingAnEventAllocatesAFractionOfItsRows() {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        ByteString row = ByteString.copyFrom(new byte[POD_BYTES]);
        long allocated = 0;
        // The first round also loads classes.
        for (int round = 0; round < 2; round++) {
            long before = threads.getCurrentThreadAllocatedBytes();
            EncodedEvents single = EncodedEvents.of(List.of(Events.put(row, row)));
            assertThat(block(single.event(0)).size() > 2 * POD_BYTES).isTrue();
            allocated = threads.getCurrentThreadAllocatedBytes() - before;
        }
        assertThat(allocated).isLessThan(POD_BYTES / 4);
    }

    @Property(tries = 100, seed = "1")
    void responsesHaveTheBytesOfProtobuf(@ForAll long seed) throws IOException {
        Random random = new Random(seed);
        List<Event> messages = new ArrayList<>();
        List<ByteString> events = new ArrayList<>();
        for (int count = random.nextInt(1, 40); count > 0; count--) {
            Event.Builder message = Event.newBuilder();
            ByteString previous =
                    random.nextBoolean() ? row(message.setPrevKv(pair(random)).getPrevKv(), random) : null;
            if (random.nextInt(3) == 0) {
                message.setType(Event.EventType.DELETE)
                        .setKv(KeyValue.newBuilder().setKey(KEY).setModRevision(9));
                events.add(Events.delete(KEY, 9, previous));
            } else {
                events.add(Events.put(row(message.setKv(pair(random)).getKv(), random), previous));
            }
            messages.add(message.build());
        }
        EncodedEvents all = EncodedEvents.of(events);
        int cut = random.nextInt(all.count() + 1);
        EncodedEvents head = all.slice(0, cut);
        EncodedEvents tail = all.slice(cut, all.count());

        assertEncodes(all, messages);
        assertEncodes(head, messages.subList(0, cut));
        assertEncodes(tail, messages.subList(cut, all.count()));
        assertEncodes(EncodedEvents.concat(List.of(head, tail)), messages);
        assertEncodes(
                EncodedEvents.of(
                        IntStream.range(0, all.count()).mapToObj(all::event).toList()),
                messages);
        assertEncodes(all.filtered(true, false), ofType(messages, Event.EventType.DELETE));
        assertEncodes(all.filtered(false, true), ofType(messages, Event.EventType.PUT));
    }

    private static KeyValue pair(Random random) {
        byte[] value = new byte[VALUE_BYTES[random.nextInt(VALUE_BYTES.length)] + random.nextInt(20)];
        random.nextBytes(value);
        return KeyValue.newBuilder()
                .setKey(KEY)
                .setModRevision(8)
                .setValue(ByteString.copyFrom(value))
                .build();
    }

    /** In an array of its own, or in part of one. */
    private static ByteString row(KeyValue pair, Random random) {
        ByteString row = pair.toByteString();
        return random.nextBoolean()
                ? row
                : UnsafeByteOperations.unsafeWrap(KEY.concat(row).toByteArray(), KEY.size(), row.size());
    }

    private static List<Event> ofType(List<Event> events, Event.EventType type) {
        return events.stream().filter(event -> event.getType() == type).toList();
    }

    /** The gRPC transports write a response to an array or to a stream, and the JSON gateway parses it. */
    private static void assertEncodes(EncodedEvents events, List<Event> expected) throws IOException {
        WatchAnswer response = WatchAnswer.events(HEADER, 7, events);
        WatchResponse message = WatchResponse.newBuilder()
                .setHeader(HEADER.toMessage())
                .setWatchId(7)
                .addAllEvents(expected)
                .build();
        ByteString.Output stream = ByteString.newOutput();
        CodedOutputStream out = CodedOutputStream.newInstance(stream, 16 * 1024);
        response.encodeTo(out);
        out.flush();

        assertThat(response.toByteArray()).isEqualTo(message.toByteArray());
        assertThat(stream.toByteString().toByteArray()).isEqualTo(message.toByteArray());
        assertThat(response.toMessage()).isEqualTo(message);
    }
}

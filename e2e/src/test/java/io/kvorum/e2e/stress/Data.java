package io.kvorum.e2e.stress;

import static io.kvorum.e2e.stress.Conditions.MIB;

import com.google.protobuf.ByteString;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.e2e.fixtures.GrpcClient;
import io.kvorum.e2e.fixtures.ManyKeys;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * The writers' numbered keys. A value names its key and its write, and depends only on these two.
 *
 * @param batch the number of consecutive keys that one write puts
 * @param keys how many the writers overwrite, unless they only insert new ones
 * @param padding the bytes that follow a key's number
 * @param length the bytes of a value
 * @param entropy how many bits of each byte of a value are random
 * @param residents the number of short keys that stay until the end
 * @param ballast whether long keys nearly fill the memory limit before the clients start
 */
record Data(
        int batch, int keys, boolean inserts, int padding, int length, int entropy, int residents, boolean ballast) {
    static final ManyKeys WRITTEN = new ManyKeys("data/");
    static final ManyKeys RESIDENT = new ManyKeys("resident/");
    static final ManyKeys BALLAST = new ManyKeys("ballast/");

    private static final int OFFSETS = 4 * MIB;
    private static final List<ByteString> POOLS = List.of(pool(0), pool(0x0f), pool(0xff));

    static Data draw(Draw draw, Limit limit, int heapMib, Conditions.Settings settings) {
        boolean state = limit == Limit.STATE_MEMORY;
        boolean heap = limit == Limit.CLIENT_MEMORY;
        int padding = state ? draw.oneOf(0, 20, 1025, 65_537) : draw.oneOf(0, 0, 20, 1025);
        int largest = settings.requestBytes() - padding - 1024;
        int abovePower = Integer.highestOneBit(largest / draw.oneOf(1, 2, 4)) + 1;
        int large = draw.oneOf(largest, draw.between(largest / 4, largest), abovePower);
        int value = switch (limit) {
            case CLIENT_MEMORY -> large;
            case QUOTA, DISK -> draw.oneOf(1025, 4097, 65_537, large, large);
            case STATE_MEMORY, TIMEOUTS -> draw.oneOf(8, 8, 100, 4097);
            case UPKEEP -> draw.oneOf(300, 3_000, 3_000, 20_000, 70_000, 300_000);
        };
        int liveMib = switch (limit) {
            case QUOTA -> settings.quotaMib() * draw.oneOf(10, 40, 150) / 100;
            case CLIENT_MEMORY -> Math.min(128, heapMib / 4);
            case DISK, STATE_MEMORY, UPKEEP -> draw.oneOf(4, 16);
            case TIMEOUTS -> 1;
        };
        int keys = Math.max(1, liveMib * MIB / (64 + padding + value));
        boolean paced = limit.isPaced();
        int fitting = Math.min(keys, MIB / (paced ? 8 : 2) / (64 + padding + value));
        int batch = Math.max(1, Math.min(paced ? draw.oneOf(1, 4, 32) : 128, fitting));
        keys = Math.min(keys / batch, paced ? 120 : keys) * batch;
        int entropy = limit == Limit.DISK || limit == Limit.UPKEEP ? 8 : draw.oneOf(0, 4, 8, 8);
        boolean inserts = limit.isSpace() && draw.percent(30);
        boolean ballast = state || heap && settings.members() == 1 && heapMib <= 256 && draw.percent(40);
        int residents = draw.oneOf(0, 500, 2_000);
        return new Data(batch, keys, inserts, padding, value, entropy, residents, ballast);
    }

    private static ByteString pool(int mask) {
        byte[] bytes = new byte[OFFSETS + 10 * MIB];
        new Random(mask).nextBytes(bytes);
        IntStream.range(0, bytes.length).forEach(i -> bytes[i] = (byte) (bytes[i] & mask));
        return ByteString.copyFrom(bytes);
    }

    /** Returns bytes that neither compress nor share a prefix with those of another number. */
    static ByteString noise(int number, int length) {
        return POOLS.get(2).substring(Math.floorMod(number * 65_599, OFFSETS)).substring(0, length);
    }

    static int numberOf(ByteString key) {
        int start = WRITTEN.from().size();
        return Integer.parseInt(key.substring(start, start + 9).toStringUtf8()) - 100_000_000;
    }

    ByteString key(int number) {
        return GrpcClient.bytes(WRITTEN.prefix() + (100_000_000 + number)).concat(noise(number, padding));
    }

    RangeRequest.Builder range(int first, int end) {
        return RangeRequest.newBuilder().setKey(key(first)).setRangeEnd(end == first + 1 ? ByteString.EMPTY : key(end));
    }

    ByteString value(int number, int serial) {
        int offset = Math.floorMod(number * 8_191 + serial * 65_599, OFFSETS);
        byte[] names = ByteBuffer.allocate(8).putInt(serial).putInt(number).array();
        return ByteString.copyFrom(names).concat(POOLS.get(entropy / 4).substring(offset, offset + length - 8));
    }

    /** Buffers compare much faster than byte strings. */
    boolean isValue(ByteString found, int number, int serial) {
        ByteString value = value(number, serial);
        ByteBuffer rest = value.substring(8).asReadOnlyByteBuffer();
        return found.startsWith(value.substring(0, 8))
                && found.substring(8).asReadOnlyByteBuffer().equals(rest);
    }

    /** Returns the key of a put. Every fourth block is written only once, so that old values stay among dead ones and must be moved. */
    int numberOfPut(long put) {
        int number = (int) (inserts ? put : put % keys);
        return put >= keys && !inserts && number / batch % 4 == 3 ? number - batch : number;
    }

    /** Returns the number of keys that so many puts may have created. */
    int keysAfter(long puts) {
        return (int) (inserts ? puts : Math.min(puts, keys));
    }

    /** The average size of a key with its value and its revision. */
    int rowBytes() {
        return 64 + padding + length;
    }

    int writeBytes() {
        return batch * rowBytes();
    }
}

package io.kvorum.benchmarks.load;

import com.google.common.base.Preconditions;
import com.google.protobuf.ByteString;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.kvorum.api.etcdserverpb.WatchCreateRequest;
import io.kvorum.api.etcdserverpb.WatchRequest;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Many watchers of one key, puts at a fixed rate: how long an event takes from the time its put was due. */
public final class WatchDriver {
    private static final ByteString KEY = ByteString.copyFromUtf8("watched-key");
    private static final long MARK = 0x4b766f72756d2142L;

    private final LoadConnections connections;
    private final List<Long> serverPids;
    private volatile Recording recording;

    public WatchDriver(LoadConnections connections, List<Long> serverPids) {
        this.connections = connections;
        this.serverPids = serverPids;
    }

    /** Spreads the watchers over the streams, one stream per connection and round. */
    public Measurement run(int watchers, int streams, double putsPerSecond, double seconds)
            throws InterruptedException {
        CountDownLatch created = new CountDownLatch(watchers);
        List<ClientCall<byte[], byte[]>> calls = new ArrayList<>();
        for (int stream = 0; stream < streams; stream++) {
            calls.add(open(stream, watchers / streams, created));
        }
        Preconditions.checkState(created.await(60, TimeUnit.SECONDS), "not all watchers were created within a minute");
        recording = new Recording(serverPids);
        long puts = Driver.pace(
                recording.begun(), putsPerSecond, n -> n < (long) (putsPerSecond * seconds), (n, due) -> put(due));
        long expected = puts * watchers;
        long giveUp = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        while (recording.successes() < expected && System.nanoTime() < giveUp) {
            LockSupport.parkNanos(1_000_000);
        }
        long ended = System.nanoTime();
        recording.failures(expected - recording.successes());
        Measurement result = recording.end(ended);
        calls.forEach(call -> call.cancel("measured", null));
        return result;
    }

    private ClientCall<byte[], byte[]> open(int stream, int watchers, CountDownLatch created) {
        ClientCall<byte[], byte[]> call = RawCalls.stream(
                connections.of(stream), RawCalls.WATCH, response -> receive(response, created), status -> {});
        byte[] create = WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder().setKey(KEY))
                .build()
                .toByteArray();
        for (int i = 0; i < watchers; i++) {
            call.sendMessage(create);
        }
        return call;
    }

    private void receive(byte[] response, CountDownLatch created) {
        int mark = find(response, 0);
        if (mark < 0) {
            created.countDown();
        }
        long now = System.nanoTime();
        // A server that fell behind sends several revisions in one response.
        for (; mark >= 0; mark = find(response, mark + Workload.VALUE_BYTES)) {
            recording.success(ByteBuffer.wrap(response).getLong(mark + Long.BYTES), now);
        }
    }

    private void put(long due) {
        byte[] value = new byte[Workload.VALUE_BYTES];
        ByteBuffer.wrap(value).putLong(MARK).putLong(due);
        ClientCall<byte[], byte[]> call =
                connections.of(connections.size() - 1).newCall(RawCalls.PUT, CallOptions.DEFAULT);
        RawCalls.send(call, Workload.put(KEY, ByteString.copyFrom(value)), RawCalls.whenClosed(status -> {
            if (!status.isOk()) {
                recording.failures(1);
            }
        }));
    }

    /** Where the mark of a watched put begins, looking from some place on, or -1 if no event follows. */
    private static int find(byte[] answer, int from) {
        byte first = (byte) (MARK >>> 56);
        for (int i = from; i + 16 <= answer.length; i++) {
            if (answer[i] == first && ByteBuffer.wrap(answer).getLong(i) == MARK) {
                return i;
            }
        }
        return -1;
    }
}

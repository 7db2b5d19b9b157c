package io.kvorum.e2e.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.api.etcdserverpb.WatchCreateRequest;
import io.kvorum.e2e.fixtures.GrpcClient;
import io.kvorum.e2e.fixtures.ServerProcess;
import io.kvorum.e2e.fixtures.WatchStream;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The bytecodes that one call takes on the event loop. A young server interprets each of them, on any machine. */
final class CallCostIT {
    private static final int SAMPLES_MAX = 3;

    /** A lower count means that the debugger has missed the call. */
    private static final long BYTECODES_MIN = 1_000;

    /** The debugger stops at each bytecode, so a call can take a minute on a busy machine. */
    private static final long SINGLE_STEPPING_SECONDS = 300;

    @TempDir
    Path directory;

    private record Call(String name, long bytecodesMax, Runnable make) {}

    @Test
    @Tag("deep")
    void aPutTakesAShortWay() throws Exception {
        assertFirstCallsAreWithinBounds(1);
    }

    @Test
    @Tag("deep")
    void aGetAndAWatchedPutTakeAShortWay() throws Exception {
        assertFirstCallsAreWithinBounds(3);
    }

    private void assertFirstCallsAreWithinBounds(int countedCalls) throws Exception {
        int port = ServerProcess.freePort();
        try (ServerProcess server = ServerProcess.in(directory)
                        .variable("KVORUM_JAVA_OPTS", BytecodeCounter.option(port))
                        .start();
                GrpcClient client = new GrpcClient(server.endpoint(), SINGLE_STEPPING_SECONDS);
                WatchStream watch = client.watch()) {
            watch.create(WatchCreateRequest.newBuilder().setKey(GrpcClient.bytes("watched")))
                    .next();
            List<Call> calls = List.of(
                    new Call("put", 150_000, () -> client.put("key", "value")),
                    new Call("get", 150_000, () -> client.get("key")),
                    new Call("put and its event", 200_000, () -> {
                        client.put("watched", "value");
                        watch.next();
                    }));
            // The first calls load classes and fill pools.
            for (int i = 0; i < 50; i++) {
                calls.forEach(call -> call.make().run());
            }

            try (BytecodeCounter counter = new BytecodeCounter(port, "kvorum-client")) {
                for (Call call : calls.subList(0, countedCalls)) {
                    assertThat(sample(counter, call)).as(call.name()).isBetween(BYTECODES_MIN, call.bytecodesMax());
                }
            }
        }
    }

    /** Returns the first count within the bounds, or else the last. A timer or a ping can fall into a sample. */
    private static long sample(BytecodeCounter counter, Call call) throws InterruptedException {
        long count = 0;
        for (int i = 0; i < SAMPLES_MAX && (count < BYTECODES_MIN || count > call.bytecodesMax()); i++) {
            count = counter.during(call.make());
        }
        return count;
    }
}

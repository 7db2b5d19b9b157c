package io.kvorum.e2e.revisions;

import static io.kvorum.e2e.fixtures.LargeValueOperations.KEYS;
import static io.kvorum.e2e.fixtures.LargeValueOperations.LEASE;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.e2e.fixtures.GrpcClient;
import io.kvorum.e2e.fixtures.LargeValueOperations;
import io.kvorum.e2e.fixtures.LargeValueOperations.Operation;
import io.kvorum.e2e.fixtures.ServerProcess;
import io.kvorum.e2e.fixtures.SmallHeaps;
import io.kvorum.testing.Await;
import java.nio.file.Path;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Over values that total twice the heap, or all that an in-memory storage takes, each operation responds or is refused. */
@Timeout(3_600)
final class LargeValueTableIT {
    private static final int HEAP_MEBIBYTES = 64;
    private static final int COUNT = 125;
    private static final int VALUE_BYTES = 1_100_000;

    /** Their values take a little over half of the memory limit. */
    private static final int COPIED = 11;

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"mapdb", "memory"})
    @Tag("deep")
    void typicalOperationsRespondOrAreRefused(String storage) {
        run(storage, Operation::inShortForm);
    }

    @Tag("deep")
    @ParameterizedTest
    @ValueSource(strings = {"mapdb", "memory"})
    void allOperationsRespondOrAreRefused(String storage) {
        run(storage, operation -> true);
    }

    private void run(String storage, Predicate<Operation> selected) {
        // The JVM takes MaxRAM for the size of its container.
        try (ServerProcess server = SmallHeaps.start(directory, storage, HEAP_MEBIBYTES, "-XX:MaxRAM=256m");
                GrpcClient client = new GrpcClient(server.endpoint(), 300)) {
            client.lease()
                    .leaseGrant(LeaseGrantRequest.newBuilder()
                            .setID(LEASE)
                            .setTTL(36_000)
                            .build());
            fill(client, COPIED);
            copyConcurrently(client);
            SmallHeaps.emptyAndWrite(client, KEYS);
            client.kv().deleteRange(KEYS.deletion().build());

            int count = fill(client, COUNT);
            assertThat(count).isGreaterThanOrEqualTo(storage.equals("memory") ? COPIED : COUNT);
            long revision = client.get("any").getHeader().getRevision();
            for (Operation operation : new LargeValueOperations(client, count, revision).all()) {
                if (selected.test(operation)) {
                    Throwable failure = Assertions.catchThrowable(operation.action()::run);
                    assertThat(operation.small() || !isRefusal(failure) ? failure : null)
                            .as(operation.name())
                            .isNull();
                }
            }

            SmallHeaps.emptyAndWrite(client, KEYS);
            assertThat(server.log()).doesNotContain("OutOfMemoryError");
            Await.until(
                    () -> "the warning about the container", () -> server.log().contains("minimum for production"));
        }
    }

    /** Returns the number of values that the member has accepted. */
    private static int fill(GrpcClient client, int count) {
        byte[] value = new byte[VALUE_BYTES];
        for (int i = 0; i < count; i++) {
            value[0] = (byte) i;
            try {
                client.kv()
                        .put(PutRequest.newBuilder()
                                .setKey(KEYS.key(i))
                                .setValue(ByteString.copyFrom(value))
                                .setLease(LEASE)
                                .build());
            } catch (StatusRuntimeException refusal) {
                assertThat(refusal).hasMessageContaining(SmallHeaps.ADVICE);
                return i;
            }
        }
        return count;
    }

    private static void copyConcurrently(GrpcClient client) {
        TxnRequest copy = LargeValueOperations.puts(COPIED, LargeValueOperations.keepingValue());
        for (Future<?> response :
                Stream.generate(() -> client.kvLater().txn(copy)).limit(8).toList()) {
            Throwable failure = Assertions.catchThrowable(() -> response.get(5, TimeUnit.MINUTES));
            boolean busy = String.valueOf(failure).contains("too many requests");
            assertThat(busy || isRefusal(failure) ? null : failure)
                    .as("concurrent puts with ignore_value")
                    .isNull();
        }
    }

    private static boolean isRefusal(Throwable failure) {
        return failure != null && Status.fromThrowable(failure).getCode() == Status.Code.RESOURCE_EXHAUSTED;
    }
}

package io.kvorum.e2e.memory;

import static io.kvorum.e2e.fixtures.LargeValueOperations.KEYS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.e2e.fixtures.LargeValueOperations;
import io.kvorum.server.Kvorum;
import io.kvorum.tck.Await;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Puts with {@code ignore_value} copy values that their request does not contain. With this budget, an in-memory storage is full at 32 MiB,
 * it shares 64 MiB with the log, and the log keeps at least the last 5 MiB.
 */
@Tag("slow")
final class CopiedValuesTest {
    private final Kvorum member =
            Kvorum.embedded().inMemory().memoryBudget(96 << 20).port(0).start();

    @AfterEach
    void stop() {
        member.close();
    }

    @Test
    void ofConcurrentCopiesOnlyTheOneThatFitsIsAccepted() {
        putMebibytes(20);

        List<CompletableFuture<Object>> copies =
                Stream.generate(() -> copy(20)).limit(4).toList();

        assertThat(copies.stream().map(copy -> Await.result(copy.handle((response, error) -> error == null))))
                .containsExactly(true, false, false, false);
    }

    @Test
    void aCopyThatFitsOnlyWithoutTheLogIsRefusedWithItsCause() {
        putMebibytes(30);

        assertThatThrownBy(() -> Await.result(copy(30))).hasMessageContainingAll("ignore_value", "fewer keys");
        Await.result(copy(3));
    }

    private void putMebibytes(int count) {
        ByteString value = ByteString.copyFrom(new byte[1 << 20]);
        for (int i = 0; i < count; i++) {
            member.client()
                    .kv()
                    .put(PutRequest.newBuilder()
                            .setKey(KEYS.key(i))
                            .setValue(value)
                            .build());
        }
    }

    private CompletableFuture<Object> copy(int keys) {
        CompletableFuture<Object> response = new CompletableFuture<>();
        member.services()
                .call(
                        RequestContext.background(Runnable::run),
                        LargeValueOperations.puts(keys, PutRequest.newBuilder().setIgnoreValue(true)),
                        Reply.of(response::complete, response::completeExceptionally));
        return response;
    }
}

package io.kvorum.e2e.examples;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.stub.StreamObserver;
import io.kvorum.e2e.fixtures.Http;
import io.kvorum.examples.lookup.LookupGrpc;
import io.kvorum.examples.lookup.LookupPlugin;
import io.kvorum.server.Kvorum;
import io.kvorum.tck.Await;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The transport reads a request only when the example signals demand, so a lost signal would stall this stream. */
final class LookupExampleTest {
    private final Kvorum member = Kvorum.embedded()
            .inMemory()
            .port(0)
            .plugin(new LookupPlugin())
            .setting("services", "lookup")
            .start();
    private final ManagedChannel channel = ManagedChannelBuilder.forTarget(
                    URI.create(member.grpcEndpoint()).getAuthority())
            .usePlaintext()
            .build();

    @AfterEach
    void stop() {
        channel.shutdownNow();
        member.close();
    }

    @Test
    void eachKeyGetsItsValueInOrderAndTheMetricsFollow() {
        member.client().put("0", "found");
        Values values = new Values();
        StreamObserver<BytesValue> keys = LookupGrpc.newStub(channel).values(values);
        IntStream.range(0, 100).forEach(n -> keys.onNext(BytesValue.of(ByteString.copyFromUtf8("" + n % 2))));
        awaitStreams(1);
        keys.onCompleted();

        assertThat(Await.result(values.all))
                .isEqualTo(IntStream.range(0, 100)
                        .mapToObj(n -> n % 2 == 0 ? "found" : "")
                        .toList());
        assertThat(Http.metric(member.clientEndpoint(), "lookup_misses_total")).isEqualTo(50);
        awaitStreams(0);
    }

    /** A scrape leaves the gauge out if the service is late. */
    private void awaitStreams(int count) {
        Await.until(
                () -> Http.get(member.clientEndpoint() + "/metrics")
                        .body()
                        .contains("\nlookup_streams " + count + "\n"),
                60,
                count + " open streams");
    }

    private static final class Values implements StreamObserver<BytesValue> {
        private final List<String> received = new ArrayList<>();
        final CompletableFuture<List<String>> all = new CompletableFuture<>();

        @Override
        public void onNext(BytesValue value) {
            received.add(value.getValue().toStringUtf8());
        }

        @Override
        public void onError(Throwable error) {
            all.completeExceptionally(error);
        }

        @Override
        public void onCompleted() {
            all.complete(received);
        }
    }
}

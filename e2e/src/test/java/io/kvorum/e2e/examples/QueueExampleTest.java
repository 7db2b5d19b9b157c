package io.kvorum.e2e.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.Duration;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.kvorum.api.etcdserverpb.CompactionRequest;
import io.kvorum.api.etcdserverpb.KVGrpc;
import io.kvorum.examples.queue.AcknowledgeRequest;
import io.kvorum.examples.queue.AddRequest;
import io.kvorum.examples.queue.Delivery;
import io.kvorum.examples.queue.FollowRequest;
import io.kvorum.examples.queue.FollowResponse;
import io.kvorum.examples.queue.Job;
import io.kvorum.examples.queue.QueueGrpc;
import io.kvorum.examples.queue.QueuePlugin;
import io.kvorum.examples.queue.TakeRequest;
import io.kvorum.server.Kvorum;
import java.net.URI;
import java.util.Iterator;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The queue behaves as its {@code .proto} file describes. */
final class QueueExampleTest {
    private final Kvorum member = Kvorum.embedded()
            .inMemory()
            .port(0)
            .plugin(new QueuePlugin())
            .setting("services", "queue")
            .start();
    private final ManagedChannel channel = ManagedChannelBuilder.forTarget(
                    URI.create(member.grpcEndpoint()).getAuthority())
            .usePlaintext()
            .build();
    private final QueueGrpc.QueueBlockingStub queue =
            QueueGrpc.newBlockingStub(channel).withDeadlineAfter(60, TimeUnit.SECONDS);

    @AfterEach
    void stop() {
        channel.shutdownNow();
        member.close();
    }

    @Test
    void anOverdueJobGoesToAWaitingWorkerAndOnlyItsNewReceiptIsAccepted() throws Exception {
        Job job = add("work");
        Delivery first = queue.take(take(Duration.newBuilder().setNanos(1_000_000)));
        Future<Delivery> waiting =
                QueueGrpc.newFutureStub(channel).take(take(Duration.newBuilder().setSeconds(3600)));
        Delivery second = waiting.get(60, TimeUnit.SECONDS);

        assertThat(second.getJob()).isEqualTo(first.getJob()).isEqualTo(job);
        assertThat(acknowledge(first)).isFalse();
        assertThat(acknowledge(second)).isTrue();
        assertThat(acknowledge(second)).isFalse();
    }

    @Test
    void jobsAreFollowedAndTakenInOrder() {
        Iterator<FollowResponse> follow = queue.follow(FollowRequest.getDefaultInstance());
        assertThat(follow.next().getJobsList()).isEmpty();
        Job first = add("first");
        assertThat(follow.next().getJobsList()).containsExactly(first);
        Job second = add("second");
        FollowResponse last = follow.next();
        assertThat(last.getJobsList()).containsExactly(second);

        TakeRequest take = take(Duration.newBuilder().setSeconds(3600));
        assertThat(queue.take(take).getJob()).isEqualTo(first);
        assertThat(queue.take(take).getJob()).isEqualTo(second);

        KVGrpc.newBlockingStub(channel)
                .compact(CompactionRequest.newBuilder()
                        .setRevision(last.getRevision())
                        .build());
        FollowRequest tooOld = FollowRequest.newBuilder().setStartRevision(1).build();
        assertThatThrownBy(() -> queue.follow(tooOld).forEachRemaining(response -> {}))
                .hasMessageContaining(
                        "OUT_OF_RANGE: the history is compacted; start at revision " + last.getRevision());
    }

    @Test
    void aNegativeTimeoutIsRefused() {
        assertThatThrownBy(() -> queue.take(take(Duration.newBuilder().setSeconds(-1))))
                .hasMessageContaining("INVALID_ARGUMENT: the timeout must be");
    }

    private Job add(String payload) {
        return queue.add(AddRequest.newBuilder()
                .setPayload(ByteString.copyFromUtf8(payload))
                .build());
    }

    private static TakeRequest take(Duration.Builder timeout) {
        return TakeRequest.newBuilder().setTimeout(timeout).build();
    }

    private boolean acknowledge(Delivery delivery) {
        return queue.acknowledge(AcknowledgeRequest.newBuilder()
                        .setReceipt(delivery.getReceipt())
                        .build())
                .getAccepted();
    }
}

package io.kvorum.e2e.server.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.StringValue;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.e2e.fixtures.Http;
import io.kvorum.tck.Await;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The calls that a service would never end. */
@Tag("slow")
final class ServiceShutdownTest {
    private static final MethodDescriptor.Marshaller<InputStream> RAW = new MethodDescriptor.Marshaller<>() {
        @Override
        public InputStream stream(InputStream value) {
            return value;
        }

        @Override
        public InputStream parse(InputStream stream) {
            return stream;
        }
    };

    @Test
    void longPollsAndStreamsEndAsUnavailableAndAreAudited(@TempDir Path directory) throws IOException {
        Path audit = directory.resolve("audit");
        TrialService.Plugin plugin = new TrialService.Plugin("trial", context -> {});
        TrialMember member = TrialMember.start(List.of(plugin), "audit-log", audit.toString());
        String endpoint = member.member().clientEndpoint();
        ManagedChannel channel = ManagedChannelBuilder.forTarget(
                        URI.create(endpoint).getAuthority())
                .usePlaintext()
                .build();
        try {
            CompletableFuture<Status> stream = new CompletableFuture<>();
            CompletableFuture<Status> poll = new CompletableFuture<>();
            try (member) {
                Await.result(start(channel, "Follow", stream));
                start(channel, "Wait", poll);
                Await.until(() -> Http.metric(endpoint, "kvorum_service_pending_bytes.*") > 0, 60, "the long poll");
            }

            assertThat(List.of(Await.result(stream), Await.result(poll))).allSatisfy(status -> {
                assertThat(status.getCode()).isEqualTo(Status.Code.UNAVAILABLE);
                assertThat(status.getDescription()).isEqualTo(ErrorCode.STOPPED.text());
            });
            assertThat(Files.readAllLines(audit))
                    .filteredOn(line -> line.contains("trial.Trial."))
                    .hasSize(2)
                    .allMatch(line -> line.contains("\"result\":\"UNAVAILABLE\""));
        } finally {
            channel.shutdownNow();
        }
    }

    /** The result completes with the first response. */
    private static CompletableFuture<Boolean> start(
            ManagedChannel channel, String method, CompletableFuture<Status> end) {
        CompletableFuture<Boolean> responded = new CompletableFuture<>();
        ClientCall<InputStream, InputStream> call = channel.newCall(
                MethodDescriptor.newBuilder(RAW, RAW)
                        .setType(MethodDescriptor.MethodType.UNKNOWN)
                        .setFullMethodName("trial.Trial/" + method)
                        .build(),
                CallOptions.DEFAULT);
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onMessage(InputStream message) {
                        responded.complete(true);
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        end.complete(status);
                    }
                },
                new Metadata());
        call.request(2);
        call.sendMessage(StringValue.of("k").toByteString().newInput());
        call.halfClose();
        return responded;
    }
}

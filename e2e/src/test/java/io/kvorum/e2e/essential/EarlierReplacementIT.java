package io.kvorum.e2e.essential;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.api.etcdserverpb.Member;
import io.kvorum.api.etcdserverpb.MemberListRequest;
import io.kvorum.e2e.fixtures.GrpcClient;
import io.kvorum.e2e.fixtures.PackedDirectory;
import io.kvorum.e2e.fixtures.Requests;
import io.kvorum.server.Kvorum;
import io.kvorum.tck.Await;
import io.kvorum.testing.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A cluster that commit 4744102f left in the middle of a replacement completes it. The samples' README says how they were made. */
final class EarlierReplacementIT {
    /** The samples' membership holds these addresses. */
    private static final String FOUNDERS = "n1=http://127.0.0.1:9111,n2=http://127.0.0.1:9112,n3=http://127.0.0.1:9113";

    private final List<CompletableFuture<Kvorum>> members = new ArrayList<>();

    @TempDir
    Path home;

    @AfterEach
    void stop() {
        members.stream()
                .filter(start -> !start.cancel(true) && !start.isCompletedExceptionally())
                .forEach(start -> start.join().close());
    }

    @ParameterizedTest
    @ValueSource(strings = {"4744102f-added", "4744102f-admitted"})
    void theReplacementIsCompleted(String sample) throws IOException {
        try (InputStream packed = getClass().getResourceAsStream("/directories/" + sample + ".zip")) {
            PackedDirectory.unpack(Objects.requireNonNull(packed), home);
        }
        for (int number = 1; number <= 3; number++) {
            members.add(start(number));
        }

        for (CompletableFuture<Kvorum> member : members) {
            try (GrpcClient client = new GrpcClient(Await.result(member).clientEndpoint())) {
                Await.until(() -> hasThreeVoters(client), 90, "three voters");
                assertThat(client.kv()
                                .range(Requests.range("key", "kez").build())
                                .getKvsList())
                        .hasSize(100)
                        .allMatch(pair -> pair.getValue()
                                .toStringUtf8()
                                .equals(pair.getKey().toStringUtf8().replace("key", "value")));
            }
        }
    }

    private static boolean hasThreeVoters(GrpcClient client) {
        List<Member> listed = client.cluster()
                .memberList(MemberListRequest.getDefaultInstance())
                .getMembersList();
        return listed.size() == 3 && listed.stream().noneMatch(Member::getIsLearner);
    }

    private CompletableFuture<Kvorum> start(int number) {
        String peerUrl = "http://127.0.0.1:911" + number;
        return Kvorum.embedded()
                .dataDirectory(home.resolve("n" + number))
                .port(FreePorts.next())
                .setting("name", "n" + number)
                .setting("listen-peer-urls", peerUrl)
                .setting("initial-advertise-peer-urls", peerUrl)
                .setting("initial-cluster", FOUNDERS)
                .setting("auto-rejoin", "true")
                .setting("promotion-delay", "200ms")
                .startAsync();
    }
}

package io.kvorum.e2e.server.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.e2e.fixtures.Http;
import io.kvorum.spi.service.ServiceContext;
import io.kvorum.tck.Await;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A gauge over a collection that its service changes without locks (SVC-16). */
@Tag("slow")
final class ServiceGaugesTest {
    private final List<Integer> backlogs = new ArrayList<>(List.of(1, 2));
    private final Set<Thread> readers = ConcurrentHashMap.newKeySet();
    private final TrialService.Plugin plugin = new TrialService.Plugin(
            "chat", context -> context.runtime().metrics().gauge("chat_backlog", "Unsent messages.", this::backlog));
    private final TrialMember member = TrialMember.start(List.of(plugin), "client-transports", "http");
    private final ServiceContext context = plugin.created().join().context;

    private double backlog() {
        readers.add(Thread.currentThread());
        return backlogs.stream().mapToInt(size -> size).sum();
    }

    private String scrape() {
        return Http.get(member.member().clientEndpoint() + "/metrics").body();
    }

    private <T> T onServiceThread(Supplier<T> task) {
        return Await.result(CompletableFuture.supplyAsync(task, context.executor()));
    }

    @AfterEach
    void stop() {
        member.close();
    }

    @Test
    void svc16_aGaugeIsComputedOnTheServicesThreadAndAScrapeDoesNotNeedThatThread() {
        Await.until(() -> scrape().contains("\nchat_backlog 3\n"), 60, "the sample");
        assertThat(readers).containsExactly(onServiceThread(Thread::currentThread));

        CompletableFuture<Void> unblock = new CompletableFuture<>();
        context.executor().execute(() -> {
            backlogs.add(4);
            unblock.join();
        });
        try {
            assertThat(scrape()).contains("\nchat_backlog 3\n", "\netcd_server_has_leader 1\n");
        } finally {
            unblock.complete(null);
        }
        Await.until(() -> scrape().contains("\nchat_backlog 7\n"), 60, "the next sample");
    }

    @Test
    void svc16_aServiceCanReadItsOwnGaugesAndTheirExceptionsCountAsItsFailures() {
        context.runtime().metrics().gauge("chat_broken", "Always fails.", () -> backlogs.get(2));

        assertThat(onServiceThread(context.runtime().metrics()::exposition))
                .contains("\nchat_backlog 3\n", "\nkvorum_service_failures_total{service=\"chat\"} 1\n")
                .doesNotContain("\nchat_broken ");
    }
}

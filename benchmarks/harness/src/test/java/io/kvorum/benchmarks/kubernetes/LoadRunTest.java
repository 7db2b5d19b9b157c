package io.kvorum.benchmarks.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.kvorum.benchmarks.load.LoadConnections;
import io.kvorum.server.Kvorum;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Runs the workload against a real member, through a connection that misbehaves in one way per test. */
@Tag("slow")
final class LoadRunTest {
    private final Kvorum member = Kvorum.embedded().inMemory().port(0).start();
    private final RunResult result = new RunResult("kvorum");

    private static Target target(StoreClient client, String prefix, boolean allowsCompaction) {
        Target.Usage unknown = new Target.Usage(Double.NaN, Double.NaN, Double.NaN, Double.NaN, Double.NaN);
        return new Target(client, prefix, allowsCompaction, dataBytes -> unknown, () -> Long.MAX_VALUE);
    }

    /** Changes what the client receives from one method. */
    private static class Fault implements ClientInterceptor {
        private final String method;

        Fault(String method) {
            this.method = method;
        }

        @SuppressWarnings("UnusedVariable") // Subclasses use it.
        void changeResponse(Object response) {}

        Status changeStatus(Status status) {
            return status;
        }

        @Override
        public <Q, R> ClientCall<Q, R> interceptCall(MethodDescriptor<Q, R> called, CallOptions options, Channel next) {
            ClientCall<Q, R> call = next.newCall(called, options);
            return !method.equals(called.getBareMethodName())
                    ? call
                    : new SimpleForwardingClientCall<>(call) {
                        @Override
                        public void start(Listener<R> listener, Metadata headers) {
                            super.start(
                                    new SimpleForwardingClientCallListener<>(listener) {
                                        @Override
                                        public void onMessage(R response) {
                                            changeResponse(response);
                                            super.onMessage(response);
                                        }

                                        @Override
                                        public void onClose(Status status, Metadata trailers) {
                                            super.onClose(changeStatus(status), trailers);
                                        }
                                    },
                                    headers);
                        }
                    };
        }
    }

    @AfterEach
    void stop() {
        member.close();
    }

    private StoreClient connect(ClientInterceptor... faults) {
        String target = "dns:///" + URI.create(member.clientEndpoint()).getAuthority();
        return new StoreClient(count -> new LoadConnections(
                count, i -> NettyChannelBuilder.forTarget(target).usePlaintext().intercept(faults)));
    }

    private static Scenario scenario(String... options) {
        return CommandLine.populateCommand(
                new Scenario(),
                Stream.concat(Stream.of("--nodes=5", "--seconds=0.1", "--page-size=7"), Stream.of(options))
                        .toArray(String[]::new));
    }

    private void run(Fault fault) throws InterruptedException {
        try (StoreClient client = connect(fault)) {
            new LoadRun(scenario(), target(client, "/registry/", true), result, new PrintWriter(new StringWriter()))
                    .run();
        }
    }

    @Test
    void aLostEventFailsTheRun() throws InterruptedException {
        AtomicBoolean lost = new AtomicBoolean();
        run(new Fault("Watch") {
            @Override
            void changeResponse(Object response) {
                List<Long> revisions = ((ResponseSummaries.WatchBatch) response).putRevisions;
                if (!revisions.isEmpty() && !lost.getAndSet(true)) {
                    revisions.remove(0);
                }
            }
        });
        assertThat(result.problems())
                .singleElement()
                .asString()
                .matches("the watcher of \\w+ missed 1 of \\d+ revisions.*");
    }

    @Test
    void aWatchWithoutEventsReachesTheRevisionOfAGetByAProgressRequest() throws Exception {
        Resource pods = Resource.under("/registry/", "pods", 100);
        try (StoreClient client = connect()) {
            CheckedWatcher watcher = new CheckedWatcher(pods, 2);
            watcher.start(client.channel(StoreClient.Connection.POD_WATCH), false);
            member.client().put("/registry/leases/a", "renewed");
            watcher.whenReached(2).get(60, TimeUnit.SECONDS);

            CachedGets gets = new CachedGets(client, pods, watcher, failure -> result.addProblem(failure.toString()));
            gets.start();
            gets.summarize(result);
        }
        assertThat(result.problems()).isEmpty();
        assertThat(result.get(Metric.GET_P50)).isPositive().isEqualTo(result.get(Metric.GET_P99));
    }

    @Test
    void anIncompleteListFailsTheRun() {
        assertThatThrownBy(() -> run(new Fault("Range") {
                    @Override
                    void changeResponse(Object response) {
                        ((ResponseSummaries.Page) response).more = false;
                    }
                }))
                .hasMessage("a list returned 7 of 50 pods");
    }

    @Test
    void aWriteWhoseResponseIsLostIsRetriedAndCountedOnce() throws InterruptedException {
        AtomicBoolean lost = new AtomicBoolean();
        run(new Fault("Txn") {
            @Override
            Status changeStatus(Status status) {
                return lost.getAndSet(true) ? status : Status.UNAVAILABLE;
            }
        });
        assertThat(result.problems()).isEmpty();
        assertThat(result.get(Metric.FAILED_REQUESTS)).isEqualTo(1);
    }

    /** A lower bound, which holds on any machine. */
    @Test
    void pacedWritersWaitForTheirTurn() {
        Resource pods = Resource.under("/registry/", "pods", 100);
        WriteLog log = new WriteLog(0);
        try (StoreClient client = connect()) {
            Population population =
                    new Population(new ObjectWriter(client, StoreClient.Connection.PODS, pods, 4, log), 4);
            population.writeAll(2, () -> true).join();
            Duration interval = scenario("--write-rate=40", "--pod-writers=1", "--lease-writers=1")
                    .writeInterval();
            assertThat(interval).hasMillis(50);

            long start = System.nanoTime();
            population.update(1, interval, () -> log.writes() < 4 + 6).join();
            assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThanOrEqualTo(interval.multipliedBy(5));
        }
    }

    @Test
    void listsFallBackToPagesWithoutRangeStream() throws InterruptedException {
        run(new Fault("RangeStream") {
            @Override
            Status changeStatus(Status status) {
                return Status.UNIMPLEMENTED;
            }
        });
        assertThat(result.problems()).isEmpty();
        assertThat(result.get(Metric.SLOWEST_STREAM)).isNaN();
        assertThat(result.get(Metric.LISTS)).isGreaterThanOrEqualTo(2);
    }

    @Test
    void aListContinuesWhenItsRevisionIsCompacted() {
        Resource pods = Resource.under("/registry/", "pods", 100);
        WriteLog log = new WriteLog(0);
        try (StoreClient client = connect()) {
            Population population =
                    new Population(new ObjectWriter(client, StoreClient.Connection.PODS, pods, 50, log), 50);
            population.writeAll(4, () -> true).join();
            Compactor compactor = new Compactor(client, log, false);
            Fault compactAfterEachPage = new Fault("Range") {
                @Override
                void changeResponse(Object response) {
                    population.writeAll(4, () -> true).join();
                    compactor.startInterval();
                    compactor.compact();
                }
            };
            try (StoreClient listing = connect(compactAfterEachPage)) {
                PodLister lister = new PodLister(listing, pods, scenario("--lists=PAGED"));
                lister.list();
                assertThat(lister.figures()).containsEntry(Metric.LISTS, 1.0);
            }
            assertThat(compactor.totals().compactions()).isEqualTo(8);
        }
    }
}

package io.kvorum.e2e.server.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.StringValue;
import io.kvorum.api.Kv;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.api.Watch;
import io.kvorum.api.answer.PutAnswer;
import io.kvorum.api.answer.WatchAnswer;
import io.kvorum.api.authpb.UserAddOptions;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.etcdserverpb.AuthUserAddRequest;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.WatchRequest;
import io.kvorum.e2e.fixtures.Http;
import io.kvorum.spi.client.ClientCall;
import io.kvorum.spi.runtime.Cancellable;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.spi.service.Stages;
import io.kvorum.tck.Await;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** The rules for the context that the server gives a service (SVC-6 to SVC-10, and SVC-17), with two services and authentication enabled. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ServiceContextTest {
    private static final StringValue KEY = StringValue.of("k");
    private static final PutRequest PUT =
            PutRequest.newBuilder().setKey(KEY.getValueBytes()).build();

    private final CompletableFuture<Object> earlyCall = new CompletableFuture<>();
    private final List<Boolean> leadership = new CopyOnWriteArrayList<>();
    private TrialMember member;
    private TrialService first;
    private TrialService second;

    @BeforeAll
    void start() {
        TrialService.Plugin one = new TrialService.Plugin("first", context -> {
            context.onLeadership(leadership::add);
            context.schedule(
                    Duration.ZERO,
                    () -> context.services()
                            .call(
                                    "second.Trial/Release",
                                    context.ownContext(),
                                    KEY,
                                    StringValue.parser(),
                                    Reply.of(earlyCall::complete, earlyCall::complete)));
        });
        TrialService.Plugin two = new TrialService.Plugin("second", context -> {});
        member = TrialMember.start(List.of(one, two)).withUsers();
        first = one.created().join();
        second = two.created().join();
    }

    @AfterAll
    void stop() {
        member.close();
    }

    private static <T> T onThreadOf(TrialService service, Supplier<T> task) {
        return Await.result(CompletableFuture.supplyAsync(task, service.context.executor()));
    }

    @Test
    void svc6_timersRunOnTheServicesThreadAndSurviveExceptions() {
        List<Thread> threads = new CopyOnWriteArrayList<>();
        Cancellable timer = first.context.repeat(Duration.ofMillis(1), () -> {
            threads.add(Thread.currentThread());
            throw ErrorCode.TIMEOUT.exception();
        });
        first.context.schedule(Duration.ZERO, () -> {
            throw new AssertionError("a fault of the service");
        });
        Await.until(() -> threads.size() >= 3, 60, "three runs");
        timer.cancel();

        assertThat(threads).containsOnly(onThreadOf(first, Thread::currentThread));
        assertThat(member.call(member.as("ann"), PUT)).isInstanceOf(PutAnswer.class);
        assertThat(Http.metric(member.member().clientEndpoint(), "kvorum_service_failures_total.*first.*"))
                .isGreaterThanOrEqualTo(3);
    }

    @Test
    void svc6_aTimerOfTheFactoryWaitsForAllServices() {
        assertThat(Await.result(earlyCall)).isEqualTo(StringValue.of("0"));
    }

    @Test
    void svc7_aListenerLearnsThatThisMemberLeads() {
        Await.until(() -> leadership.contains(true), 60, "the leadership");
        CompletableFuture<Thread> late = new CompletableFuture<>();
        first.context.onLeadership(leading -> {
            if (leading) {
                late.complete(Thread.currentThread());
            }
        });

        assertThat(Await.result(late)).isSameAs(onThreadOf(first, Thread::currentThread));
    }

    @Test
    void svc17_theLeaderIsResponsibleAndItsStagesCompleteOnTheServicesThread() {
        CompletableFuture<Thread> thread = new CompletableFuture<>();
        RangeRequest read = RangeRequest.newBuilder().setKey(PUT.getKey()).build();
        RequestContext ann = member.as("ann");
        Cancellable work = first.context.repeatWhileResponsible(
                Duration.ofMillis(1),
                () -> Stages.of(reply -> first.services.call(ann, read, reply))
                        .thenRun(() -> thread.complete(Thread.currentThread())));

        assertThat(Await.result(thread)).isSameAs(onThreadOf(first, Thread::currentThread));
        work.cancel();
        assertThat(Http.metric(member.member().clientEndpoint(), "kvorum_service_responsible.*first.*"))
                .isEqualTo(1);
    }

    @Test
    void svc8_svc10_aStreamOfAnotherServiceHasTheCallersNameAndEndsWithItsContext() {
        ClientCall ann = new ClientCall(NodeRuntime.UNBOUNDED_MEMORY, "", Runnable::run) {
            private final RequestContext login = member.as("ann");

            @Override
            public Optional<String> token() {
                return login.token();
            }
        };
        Responses responses = new Responses();
        CompletableFuture<Thread> thread = new CompletableFuture<>();
        first.services.serverStream(
                "second.Trial/Follow", ann, KEY, StringValue.parser(), responses.mapping(response -> {
                    thread.complete(Thread.currentThread());
                    return response;
                }));

        assertThat(responses.next()).isEqualTo("k");
        assertThat(thread.join()).isSameAs(onThreadOf(first, Thread::currentThread));
        RequestContext call = onThreadOf(second, () -> second.streams.get(second.streams.size() - 1));
        assertThat(second.context.userOf(call)).isEqualTo("ann");
        assertThat(second.context.userOf(TrialMember.ANONYMOUS)).isEmpty();

        CompletableFuture<Boolean> cancelled = new CompletableFuture<>();
        call.onCancel(() -> cancelled.complete(true));
        ann.cancel();
        assertThat(Await.result(cancelled)).isTrue();
    }

    @Test
    void svc9_backgroundWorkHasTheRolesOfTheServicesUser() {
        RequestContext own = first.context.ownContext();
        assertThat(first.context.userOf(own)).isEqualTo("kvorum-service/first");
        assertThat(put(first, own)).asString().contains("permission denied");

        member.callAsRoot(AuthUserAddRequest.newBuilder()
                .setName("kvorum-service/first")
                .setOptions(UserAddOptions.newBuilder().setNoPassword(true))
                .build());
        member.callAsRoot(TrialMember.grant("kvorum-service/first", "writer"));

        assertThat(put(first, own)).isInstanceOf(PutAnswer.class);
        assertThat(put(first, own.detached())).isInstanceOf(PutAnswer.class);
        RequestContext copy = RequestContext.background(RequestContext.NO_DEADLINE, own.token(), Runnable::run);
        assertThat(put(first, copy)).asString().contains("invalid auth token");
        assertThat(put(second, second.context.ownContext())).asString().contains("permission denied");

        List<WatchAnswer> watched = new CopyOnWriteArrayList<>();
        WatchRequest.Builder create = WatchRequest.newBuilder();
        create.getCreateRequestBuilder().setKey(KEY.getValueBytes());
        first.services
                .find(Watch.class)
                .orElseThrow()
                .open(own, Sink.of(watched::add, () -> {}, error -> {}))
                .request(create.build());
        Await.until(() -> !watched.isEmpty(), 60, "the watcher");
        Responses responses = new Responses();
        first.services
                .bothWays("second.Trial/Write", own, StringValue.parser(), responses)
                .request(KEY);
        assertThat(responses.next())
                .as("a write of another service for this one")
                .isEqualTo("k");
        Await.until(
                () -> watched.stream().anyMatch(response -> response.toMessage().getEventsCount() > 0),
                60,
                "the event");
    }

    @Test
    void svc9_aDeniedRequestOfBackgroundWorkCountsOnce() {
        String failures = "kvorum_service_failures_total.*second.*";
        long before = Http.metric(member.member().clientEndpoint(), failures);
        KvorumException denied =
                Await.result(Stages.of(reply -> second.services.call(second.context.ownContext(), PUT, reply))
                        .handle((response, error) -> (KvorumException) error));
        second.context.executor().execute(() -> {
            throw denied;
        });
        onThreadOf(second, () -> "the previous task has run");

        assertThat(Http.metric(member.member().clientEndpoint(), failures)).isEqualTo(before + 1);
    }

    @Test
    void svc9_aDeniedStreamOfBackgroundWorkCountsToo() {
        String failures = "kvorum_service_failures_total.*second.*";
        long before = Http.metric(member.member().clientEndpoint(), failures);
        CompletableFuture<Object> end = new CompletableFuture<>();
        second.services
                .find(Kv.class)
                .orElseThrow()
                .rangeStream(
                        second.context.ownContext(),
                        RangeRequest.newBuilder().setKey(KEY.getValueBytes()).build(),
                        Sink.of(end::complete, () -> {}, end::complete));

        assertThat(Await.result(end)).asString().contains("permission denied");
        assertThat(Http.metric(member.member().clientEndpoint(), failures)).isEqualTo(before + 1);
    }

    private static Object put(TrialService service, RequestContext context) {
        return TrialMember.outcome(reply -> service.services.call(context, PUT, reply));
    }

    @Test
    void svc10_aCallOfAnotherServiceIsCheckedLikeAClients() {
        Responses anonymous = new Responses();
        first.services.serverStream("second.Trial/Follow", TrialMember.ANONYMOUS, KEY, StringValue.parser(), anonymous);
        assertThat(anonymous.next()).asString().contains("user name is empty");

        Responses unknown = new Responses();
        first.services
                .bothWays("second.Trial/Follow", member.as("ann"), StringValue.parser(), unknown)
                .request(KEY);
        assertThat(unknown.next()).asString().contains("unknown bidirectional method second.Trial/Follow");

        Responses mismatch = new Responses();
        PutRequest notUtf8 =
                PutRequest.newBuilder().setKey(ByteString.fromHex("ff")).build();
        member.services()
                .bothWays("second.Trial/Write", member.as("ann"), StringValue.parser(), mismatch)
                .request(notUtf8);
        assertThat(mismatch.next()).asString().contains("another type than the method");
    }
}

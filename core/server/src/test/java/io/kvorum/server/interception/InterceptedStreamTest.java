package io.kvorum.server.interception;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.api.KeepAliveStream;
import io.kvorum.api.Lease;
import io.kvorum.api.Sink;
import io.kvorum.api.Watch;
import io.kvorum.api.WatchStream;
import io.kvorum.api.answer.Header;
import io.kvorum.api.answer.WatchAnswer;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.etcdserverpb.LeaseKeepAliveRequest;
import io.kvorum.api.etcdserverpb.LeaseKeepAliveResponse;
import io.kvorum.api.etcdserverpb.WatchCreateRequest;
import io.kvorum.api.etcdserverpb.WatchRequest;
import io.kvorum.spi.interceptor.Call;
import io.kvorum.spi.interceptor.Interceptor;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

final class InterceptedStreamTest {
    private final RecordingMember member = new RecordingMember();
    private final List<String> events = member.events;
    private final Queue<Call> held = new ArrayDeque<>();

    @Test
    void requestsAndTheHalfCloseWaitForEarlierDecisions() {
        KeepAliveStream stream = keepAlives(held::add);
        stream.onDemand(() -> events.add("demand"));
        stream.request(renewal(1));
        stream.request(renewal(2));
        stream.halfClose();
        assertThat(stream.hasDemand()).isFalse();
        assertThat(member.memory.taken()).isPositive();

        for (Call.Kind kind : List.of(Call.Kind.STREAM, Call.Kind.STREAM_REQUEST, Call.Kind.STREAM_REQUEST)) {
            assertThat(held).map(Call::kind).containsExactly(kind);
            held.remove().proceed();
        }

        assertThat(events).containsExactly("keepAlive", "request", "request", "halfClose", "demand");
        assertThat(member.lastArguments()).endsWith(renewal(1), renewal(2));
        assertThat(stream.hasDemand()).isTrue();
        assertThat(member.memory.taken()).isZero();
    }

    @Test
    void theDemandOfTheServiceReachesTheTransport() {
        KeepAliveStream stream = keepAlives(Call::proceed);
        stream.onDemand(() -> events.add("demand"));
        member.serviceHasDemand = false;
        assertThat(stream.hasDemand()).isFalse();
        member.serviceDemandSignal.run();
        assertThat(events).containsExactly("keepAlive", "demand");
    }

    @Test
    void requestsThatIgnoreDemandAreBoundedByTheMemoryOfTheCall() {
        KeepAliveStream stream = keepAlives(held::add);
        LongStream.range(0, 10_000).forEach(id -> stream.request(renewal(id)));
        held.remove().proceed();

        assertThat(events).containsExactly("client RESOURCE_EXHAUSTED");
        assertThat(member.memory.taken()).isZero();
    }

    @Test
    void aRefusedStreamIsNeverOpened() {
        KeepAliveStream stream = keepAlives(call -> call.refuse(ErrorCode.PERMISSION_DENIED.exception()));
        stream.request(renewal(1));
        stream.close();

        assertThat(events).containsExactly("client PERMISSION_DENIED");
    }

    @Test
    void aRefusedRequestFailsTheStreamAndClosesTheService() {
        KeepAliveStream stream = keepAlives(held::add);
        held.remove().proceed();
        Sink<LeaseKeepAliveResponse> serviceSink = member.lastArgument();
        stream.request(renewal(1));
        stream.request(renewal(2));
        held.remove().refuse(ErrorCode.PERMISSION_DENIED.exception());

        assertThat(serviceSink.offer(LeaseKeepAliveResponse.getDefaultInstance()))
                .isFalse();
        serviceSink.complete();
        assertThat(events).containsExactly("keepAlive", "client PERMISSION_DENIED", "close");
        assertThat(held).isEmpty();
    }

    @Test
    void aStreamClosedWhileItWaitsIsNeverOpened() {
        KeepAliveStream stream = keepAlives(held::add);
        held.element().onEnd(outcome -> events.add("ended " + outcome.status().name()));
        stream.close();
        held.remove().proceed();

        assertThat(events).containsExactly("ended CANCELED", "client CANCELED");
    }

    @Test
    @Timeout(60)
    void decisionsFromOtherThreadsKeepTheOrderAndLoseNoDemandSignal() throws InterruptedException {
        ExecutorService threads = Executors.newFixedThreadPool(2);
        try {
            KeepAliveStream stream = keepAlives(call -> threads.execute(call::proceed));
            Semaphore demand = new Semaphore(0);
            stream.onDemand(demand::release);
            List<LeaseKeepAliveRequest> sent = LongStream.range(0, 500)
                    .mapToObj(InterceptedStreamTest::renewal)
                    .toList();
            for (LeaseKeepAliveRequest request : sent) {
                stream.request(request);
                while (!stream.hasDemand()) {
                    demand.acquire();
                }
            }
            assertThat(member.lastArguments()).endsWith(sent.toArray());
        } finally {
            threads.shutdown();
        }
    }

    @Test
    void aRefusedWatcherGetsItsReasonInOrderEvenIfTheClientIsSlow() {
        WatchStream stream =
                member.behind(held::add).find(Watch.class).orElseThrow().open(member.context, member.client());
        held.remove().proceed();
        Sink<WatchAnswer> serviceSink = member.lastArgument();
        WatchRequest create = WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.getDefaultInstance())
                .build();
        stream.request(create);
        held.remove().proceed();
        stream.request(create);
        held.remove().refuse(ErrorCode.TOO_MANY_REQUESTS.exception());

        serviceSink.offer(WatchAnswer.created(Header.EMPTY, 0));
        WatchAnswer emptyRange = WatchAnswer.refused(Header.EMPTY, WatchAnswer.EMPTY_RANGE);
        member.clientIsReady = false;
        assertThat(serviceSink.offer(emptyRange)).isFalse();
        member.clientIsReady = true;
        serviceSink.offer(emptyRange);

        assertThat(member.responses)
                .map(response -> ((WatchAnswer) response).cancelReason())
                .containsExactly("", "rpc error: code = Unknown desc = etcdserver: too many requests");
        assertThat(events).containsExactly("open", "request", "request");
    }

    private KeepAliveStream keepAlives(Interceptor interceptor) {
        return member.behind(interceptor).find(Lease.class).orElseThrow().keepAlive(member.context, member.client());
    }

    private static LeaseKeepAliveRequest renewal(long lease) {
        return LeaseKeepAliveRequest.newBuilder().setID(lease).build();
    }
}

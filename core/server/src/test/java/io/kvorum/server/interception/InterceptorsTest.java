package io.kvorum.server.interception;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.kvorum.api.ClientStream;
import io.kvorum.api.Kv;
import io.kvorum.api.Reply;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.rpc.Rpc;
import io.kvorum.api.rpc.Services;
import io.kvorum.api.v2.AuthV2;
import io.kvorum.api.v2.KeyAnswer;
import io.kvorum.api.v2.KeyError;
import io.kvorum.api.v2.KeyNode;
import io.kvorum.api.v2.KeysV2;
import io.kvorum.api.v2pb.Action;
import io.kvorum.api.v2pb.AuthChangeRequest;
import io.kvorum.api.v2pb.KeyWriteRequest;
import io.kvorum.spi.interceptor.Call;
import io.kvorum.spi.interceptor.Interceptor;
import io.kvorum.spi.interceptor.KeyAccess;
import io.kvorum.state.v2.NodeKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class InterceptorsTest {
    private static final KeyWriteRequest EMPTY_UPDATE = KeyWriteRequest.newBuilder()
            .setAction(Action.UPDATE)
            .setPath("/d")
            .setTtl(5)
            .build();

    private final RecordingMember member = new RecordingMember();
    private final List<String> events = member.events;
    private final List<Call> held = new ArrayList<>();

    @Test
    void aV2ReadThatUnexpectedlyFindsADirectoryIsInterceptedAgainAsARange() {
        KeysV2 keys = keysWithoutRanges();
        keys.read(
                member.context,
                new KeysV2.Read("/d", false, true),
                Reply.of(
                        member.responses::add,
                        error -> member.events.add(error.status().name())));

        KeyNode directory = new KeyNode("/d", null, true, 0, 0, List.of(), 1, 1);
        member.<Reply<KeyAnswer>>lastArgument().complete(new KeyAnswer.Event(Action.GET, directory, null, 1));

        assertThat(member.responses).isEmpty();
        assertThat(member.events).containsExactly("read", "PERMISSION_DENIED");
    }

    @Test
    void aV2RefreshThatUnexpectedlyFindsADirectoryIsInterceptedAgainAsARange() {
        update(EMPTY_UPDATE.toBuilder().setRefresh(true).build());
        assertThat(lastWrite().getAction()).as("a directory refuses a swap").isEqualTo(Action.COMPARE_AND_SWAP);

        member.<Reply<KeyAnswer>>lastArgument().complete(new KeyAnswer.Refusal(KeyError.NOT_A_FILE, "/d", 1));

        assertThat(member.responses).isEmpty();
        assertThat(member.events).containsExactly("write", "PERMISSION_DENIED");
    }

    /** A member that lags does not know the file yet. A second write would show in the file's index and in the previous node. */
    @Test
    void aV2UpdateThatUnexpectedlyFindsAFileIsInterceptedAndWrittenOnce() {
        KeysV2 keys = member.behind(call -> {
                    held.add(call);
                    call.proceed();
                })
                .find(KeysV2.class)
                .orElseThrow();
        keys.write(member.context, EMPTY_UPDATE, Reply.of(member.responses::add, member.responses::add));
        assertThat(lastWrite().getAction()).isEqualTo(Action.COMPARE_AND_SWAP);
        assertThat(lastWrite().getPreviousIndex()).as("no file has this index").isNegative();
        KeyAnswer updated =
                new KeyAnswer.Event(Action.UPDATE, new KeyNode("/d", "", false, 0, 0, List.of(), 2, 1), null, 2);

        member.<Reply<KeyAnswer>>lastArgument().complete(new KeyAnswer.Refusal(KeyError.COMPARE_FAILED, "", 1));
        assertThat(member.responses).isEmpty();
        assertThat(lastWrite()).isEqualTo(EMPTY_UPDATE);
        member.<Reply<KeyAnswer>>lastArgument().complete(updated);

        assertThat(member.responses).containsExactly(updated);
        assertThat(held).hasSize(1);
    }

    @Test
    void aV2UpdateThatUnexpectedlyFindsADirectoryIsInterceptedAgainAsARange() {
        update(EMPTY_UPDATE);

        member.<Reply<KeyAnswer>>lastArgument().complete(new KeyAnswer.Refusal(KeyError.NOT_A_FILE, "/d", 1));

        assertThat(member.responses).isEmpty();
        assertThat(member.events).containsExactly("write", "PERMISSION_DENIED");
    }

    private void update(KeyWriteRequest request) {
        keysWithoutRanges()
                .write(
                        member.context,
                        request,
                        Reply.of(
                                member.responses::add,
                                error -> events.add(error.status().name())));
    }

    private KeyWriteRequest lastWrite() {
        return (KeyWriteRequest) member.lastCall.get(1);
    }

    private KeysV2 keysWithoutRanges() {
        return member.behind(call -> {
                    if (call.keys().stream().anyMatch(KeyAccess::isRange)) {
                        call.refuse(ErrorCode.PERMISSION_DENIED.exception());
                    } else {
                        call.proceed();
                    }
                })
                .find(KeysV2.class)
                .orElseThrow();
    }

    @Test
    void withoutInterceptorsNothingIsWrapped() {
        Interceptors none = new Interceptors(List.of());
        assertThat(none.wrap(member.calls, caller -> "")).isSameAs(member.calls);
        assertThat(none.wrapV2(member.services, caller -> "", path -> NodeKind.MISSING))
                .isSameAs(member.services);
    }

    @Test
    void everyRpcPassesEachInterceptorOnceAndReachesItsOwnMethod() {
        Services intercepted = member.behind(noting("outer"), noting("inner"));
        for (Rpc<?, ?, ?> rpc : intercepted.rpcs()) {
            events.clear();
            call(member.services, rpc);
            call(intercepted, rpc);

            String name =
                    rpc.method().getService().getFullName() + "/" + rpc.method().getName();
            assertThat(events).containsExactly(events.get(0), "outer " + name, "inner " + name, events.get(0));
        }
    }

    @Test
    void everyCallOfTheV2ApiIsIntercepted() {
        Services services = member.behind(noting("saw"));
        KeysV2 keys = services.find(KeysV2.class).orElseThrow();
        AuthV2 auth = services.find(AuthV2.class).orElseThrow();
        keys.read(member.context, new KeysV2.Read("/", false, false), reply());
        keys.write(member.context, KeyWriteRequest.getDefaultInstance(), reply());
        keys.await(member.context, new KeysV2.Wait("/", false, false, 0), member.client());
        auth.mayUse(member.context, Optional.empty(), new AuthV2.KeyUse("/", true, false), reply());
        auth.mayManage(member.context, Optional.empty(), reply());
        auth.change(member.context, AuthChangeRequest.getDefaultInstance(), reply());

        assertThat(events)
                .containsExactly(
                        "saw v2.Keys/Read",
                        "read",
                        "saw v2.Keys/Write",
                        "write",
                        "saw v2.Keys/Wait",
                        "await",
                        "saw v2.Auth/MayUse",
                        "mayUse",
                        "saw v2.Auth/MayManage",
                        "mayManage",
                        "saw v2.Auth/Change",
                        "change");
    }

    @Test
    void aRefusalSkipsTheRestAndUnwindsInReverseOrder() {
        put(
                observing("first"),
                observing("second"),
                call -> {
                    throw ErrorCode.PERMISSION_DENIED.exception();
                },
                noting("skipped"));

        assertThat(events)
                .containsExactly(
                        "second PERMISSION_DENIED", "first PERMISSION_DENIED", "etcdserver: permission denied");
    }

    @Test
    void onlyTheFirstDecisionOfAnInterceptorCounts() {
        put(held::add, held::add);
        held.get(0).proceed();
        held.get(0).proceed();
        held.get(0).refuse(ErrorCode.PERMISSION_DENIED.exception());
        assertThat(events).isEmpty();
        assertThat(held).hasSize(2);

        held.get(1).proceed();
        assertThat(events).containsExactly("put");
    }

    @Test
    void anExceptionFailsTheCallWithoutRevealingItsMessage() {
        put(observing("first"), call -> {
            throw new NoClassDefFoundError("secret");
        });

        assertThat(events).containsExactly("first INTERNAL", "the interceptor \"1\" failed; see the member's log");
    }

    @Test
    void exceptionsAfterTheDecisionDoNotChangeTheResponse() {
        put(observing("first"), call -> {
            call.onEnd(outcome -> {
                throw new IllegalStateException("in the listener");
            });
            call.proceed();
            throw new IllegalStateException("after proceeding");
        });
        member.<Reply<Object>>lastArgument().complete("response");

        assertThat(events).containsExactly("put", "first OK", "response");
    }

    @Test
    void aCallCancelledWhileItWaitsEndsAndNeverReachesItsService() {
        put(observing("first"), held::add);
        member.context.cancel();
        held.get(0).proceed();
        observing("late").intercept(held.get(0));

        assertThat(events).containsExactly("first CANCELED", "context canceled", "late CANCELED");
    }

    @Test
    void aServerStreamEndsWhenItsClientDisconnects() {
        member.behind(observing("first"))
                .find(Kv.class)
                .orElseThrow()
                .rangeStream(member.context, RangeRequest.getDefaultInstance(), member.client());
        member.context.cancel();

        assertThat(events).containsExactly("rangeStream", "first CANCELED");
    }

    private void put(Interceptor... interceptors) {
        member.behind(interceptors).call(member.context, PutRequest.getDefaultInstance(), reply());
    }

    private <A> Reply<A> reply() {
        return Reply.of(response -> events.add(response.toString()), error -> events.add(error.text()));
    }

    private Interceptor noting(String name) {
        return call -> {
            events.add(name + " " + call.method());
            call.proceed();
        };
    }

    private Interceptor observing(String name) {
        return call -> {
            call.onEnd(outcome -> events.add(name + " " + outcome.status().name()));
            call.proceed();
        };
    }

    private <S, Q extends Message, A> void call(Services services, Rpc<S, Q, A> rpc) {
        S service = services.find(rpc.service()).orElseThrow();
        if (rpc.call() instanceof Rpc.Unary<S, Q, A> unary) {
            unary.call(service, member.context, rpc.request(), reply());
        } else if (rpc.call() instanceof Rpc.ServerStream<S, Q, A> stream) {
            stream.call(service, member.context, rpc.request(), member.client());
        } else {
            ClientStream<Q> stream =
                    ((Rpc.BothWays<S, Q, A>) rpc.call()).open(service, member.context, member.client());
            assertThat(stream.hasDemand()).isTrue();
        }
    }
}

package io.kvorum.engine;

import static io.kvorum.engine.EngineWorld.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.kvorum.api.Kv;
import io.kvorum.api.Lease;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.api.answer.WatchAnswer;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.etcdserverpb.Compare;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.rpc.EtcdRpcs;
import io.kvorum.api.rpc.Need;
import io.kvorum.api.rpc.Rpc;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each RPC, called by each kind of caller, is refused exactly to those who lack what the table says (R220-R229). */
@Tag("slow")
class NeedsOfRpcsTest {
    /** The texts by which a refusal for the caller's sake is told: Lock and Election change the status (R368). */
    private static final Set<String> REFUSALS = Set.of(
            ErrorCode.USER_EMPTY.text(), ErrorCode.INVALID_AUTH_TOKEN.text(), ErrorCode.PERMISSION_DENIED.text());

    private static final String NONE = "";

    private final UsersWorld world = new UsersWorld(1);

    static List<Rpc<?, ?, ?>> rpcs() {
        return EtcdRpcs.ALL;
    }

    @ParameterizedTest
    @MethodSource("rpcs")
    void whileUsersAreOffNobodyIsAsked(Rpc<?, ?, ?> rpc) {
        prepare();
        assertThat(refusal(rpc, UsersWorld.withToken("no.1"))).isEqualTo(NONE);
    }

    /** But for the call by which a client gets another token: some send the old one along. */
    @ParameterizedTest
    @MethodSource("rpcs")
    void r240_aWrongTokenIsRefusedWhateverTheCallNeeds(Rpc<?, ?, ?> rpc) {
        prepare();
        world.enable();
        assertThat(refusal(rpc, UsersWorld.withToken("no.1")))
                .isEqualTo(rpc.method().getName().equals("Authenticate") ? NONE : ErrorCode.INVALID_AUTH_TOKEN.text());
    }

    @ParameterizedTest
    @MethodSource("rpcs")
    void whoSaysNothingGetsNothingButTokens(Rpc<?, ?, ?> rpc) {
        prepare();
        world.enable();
        assertThat(refusal(rpc, EngineWorld.CALLER))
                .isEqualTo(rpc.need() == Need.NOTHING ? NONE : ErrorCode.USER_EMPTY.text());
    }

    @ParameterizedTest
    @MethodSource("rpcs")
    void aUserWithoutPermissionsMayLookAtTheClusterAndAtHimself(Rpc<?, ?, ?> rpc) {
        prepare();
        world.addUser("poor");
        world.addRole("bare");
        world.grantRole("poor", "bare");
        world.enable();
        boolean enough = rpc.need() == Need.NOTHING || rpc.need() == Need.IDENTITY;
        assertThat(refusal(rpc, world.as("poor"))).isEqualTo(enough ? NONE : ErrorCode.PERMISSION_DENIED.text());
    }

    @ParameterizedTest
    @MethodSource("rpcs")
    void r221_rootMayDoEverything(Rpc<?, ?, ?> rpc) {
        prepare();
        world.enable();
        assertThat(refusal(rpc, world.as("root"))).isEqualTo(NONE);
    }

    /** A lease with a key, so that there is something to protect. */
    private void prepare() {
        world.engines.call(
                world.engines.node(1).service(Lease.class)::grant,
                LeaseGrantRequest.newBuilder().setID(1).setTTL(1_000).build());
        world.engines.call(
                world.engines.node(1).service(Kv.class)::put,
                PutRequest.newBuilder().setKey(bytes("k")).setLease(1).build());
    }

    /** Why the caller is refused; empty if the call ends otherwise, or goes on. */
    private <S, Q extends Message, A> String refusal(Rpc<S, Q, A> rpc, RequestContext context) {
        S service = world.engines.node(1).service(rpc.service());
        Outcome<A> outcome = new Outcome<>();
        if (rpc.call() instanceof Rpc.Unary<S, Q, A> unary) {
            unary.call(service, context, filled(rpc.request(), context), outcome);
        } else if (rpc.call() instanceof Rpc.ServerStream<S, Q, A> stream) {
            stream.call(service, context, filled(rpc.request(), context), outcome);
        } else if (rpc.call() instanceof Rpc.BothWays<S, Q, A> stream) {
            stream.open(service, context, outcome).request(filled(rpc.request(), context));
        }
        world.engines.run(Duration.ofSeconds(1));
        return REFUSALS.stream().filter(outcome.text::contains).findFirst().orElse(NONE);
    }

    /** The request about what is there: key k, lease 1, the user and his role. */
    @SuppressWarnings("unchecked")
    static <Q extends Message> Q filled(Q request, RequestContext context) {
        Message.Builder filled = request.toBuilder();
        for (FieldDescriptor field : request.getDescriptorForType().getFields()) {
            Function<Object, Message.Builder> set = value -> filled.setField(field, value);
            switch (field.getName()) {
                case "key", "name" ->
                    set.apply(field.getJavaType() == FieldDescriptor.JavaType.STRING ? "poor" : bytes("k"));
                case "ID", "lease" -> set.apply(1L);
                case "role" -> set.apply("bare");
                case "peerURLs" -> filled.addRepeatedField(field, EngineWorld.url(9));
                case "compare" ->
                    filled.addRepeatedField(
                            field, Compare.newBuilder().setKey(bytes("k")).build());
                case "create_request", "leader" ->
                    set.apply(filled(filled.newBuilderForField(field).getDefaultInstanceForType(), context));
                default -> {}
            }
        }
        return (Q) filled.build();
    }

    /** What a call came to: the text of its failure, or of a watcher that was refused. */
    private static final class Outcome<A> implements Reply<A>, Sink<A> {
        private String text = "";

        @Override
        public void complete(A answer) {}

        @Override
        public boolean offer(A element) {
            if (element instanceof WatchAnswer answer) {
                text = answer.toMessage().getCancelReason();
            }
            return true;
        }

        @Override
        public boolean isReady() {
            return true;
        }

        @Override
        public void onReady(Runnable signal) {}

        @Override
        public void complete() {}

        @Override
        public void fail(KvorumException failure) {
            text = failure.text();
        }
    }
}

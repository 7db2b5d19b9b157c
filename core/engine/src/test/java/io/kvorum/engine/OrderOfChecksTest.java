package io.kvorum.engine;

import static io.kvorum.engine.UsersTest.refused;

import com.google.protobuf.ByteString;
import io.kvorum.api.Maintenance;
import io.kvorum.api.RequestContext;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.etcdserverpb.AlarmRequest;
import io.kvorum.api.etcdserverpb.AlarmRequest.AlarmAction;
import io.kvorum.api.etcdserverpb.AlarmType;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.spi.MemberId;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** One call with everything wrong, and then one thing less each time. */
class OrderOfChecksTest {
    private static final int QUOTA = 53_248;

    private final UsersWorld world = new UsersWorld(EngineWorld.of(3, config -> EngineWorld.withQuota(config, QUOTA)));

    private final RequestContext stranger = new PlainCall() {
        @Override
        public Optional<String> token() {
            return Optional.of("no.1");
        }

        @Override
        public boolean requireLeader() {
            return true;
        }
    };

    @Test
    void r395_r393_ofSeveralMistakesTheFirstIsTold() {
        long learner = world.engines.addLearner();
        world.engines.start(learner);
        world.enable();
        RequestContext root = world.as("root");
        world.engines.run(Duration.ofSeconds(2));
        world.engines.log.lead(null);
        world.engines.run(Duration.ofMillis(100));
        PutRequest.Builder put = PutRequest.newBuilder().setLease(99).setValue(ByteString.copyFrom(new byte[QUOTA]));

        refused(() -> put(learner, put, stranger), ErrorCode.NOT_SUPPORTED_FOR_LEARNER);
        refused(() -> put(1, put, stranger), ErrorCode.NO_LEADER);

        world.engines.log.lead(new MemberId(1));
        world.engines.run(Duration.ofMillis(100));
        refused(() -> put(1, put, stranger), ErrorCode.NO_SPACE);

        put.clearValue();
        refused(() -> put(1, put, stranger), ErrorCode.EMPTY_KEY);

        put.setKey(EngineWorld.bytes("a"));
        refused(() -> put(1, put, stranger), ErrorCode.INVALID_AUTH_TOKEN);

        clearAlarm(root);
        refused(() -> put(1, put, root), ErrorCode.LEASE_NOT_FOUND);
        put(1, put.clearLease(), root);
    }

    private void put(long member, PutRequest.Builder request, RequestContext caller) {
        world.engines.call(new KeyCalls(world.engines, member).kv()::put, request.build(), caller);
    }

    private void clearAlarm(RequestContext root) {
        world.engines.call(
                world.engines.node(1).service(Maintenance.class)::alarm,
                AlarmRequest.newBuilder()
                        .setAction(AlarmAction.DEACTIVATE)
                        .setMemberID(1)
                        .setAlarm(AlarmType.NOSPACE)
                        .build(),
                root);
    }
}

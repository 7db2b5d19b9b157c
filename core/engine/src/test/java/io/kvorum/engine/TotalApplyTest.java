package io.kvorum.engine;

import static io.kvorum.engine.HonestRequests.put;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.kvorum.api.Kv;
import io.kvorum.api.Maintenance;
import io.kvorum.api.etcdserverpb.AlarmRequest;
import io.kvorum.api.etcdserverpb.AlarmRequest.AlarmAction;
import io.kvorum.api.etcdserverpb.AuthDisableRequest;
import io.kvorum.api.etcdserverpb.CompactionRequest;
import io.kvorum.api.etcdserverpb.HashRequest;
import io.kvorum.api.etcdserverpb.RequestOp;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.Member;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.state.access.Caller;
import io.kvorum.state.command.Command;
import io.kvorum.state.command.Operation;
import io.kvorum.state.command.Operations;
import io.kvorum.state.part.Handler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * Whatever stands in the log has an outcome, the same on every member, and a start after it succeeds. The entries go past
 * admission: a request that it would refuse comes from a member that is broken, or older, or no member at all.
 */
class TotalApplyTest {
    private static final int RANDOM_REQUESTS_EACH = 150;
    private static final int ENTRIES_PER_TURN = 50;

    private final EngineWorld world = EngineWorld.of(3);
    private final Random random = new Random(5);
    private final AnyMessages messages = new AnyMessages(random);
    private long nextId;

    @Test
    void everyFieldOfEveryRequestMayHoldAnything() {
        List<Bytes> entries = new ArrayList<>();
        for (Operation<?, ?> operation : operations()) {
            AnyMessages.eachFieldOf(honest(operation)).forEach(request -> add(entries, operation, request));
        }
        applyEverywhere(entries);
    }

    @Test
    void everyRequestMayHoldAnythingInAllFieldsAtOnce() {
        List<Bytes> entries = new ArrayList<>();
        for (int i = 0; i < RANDOM_REQUESTS_EACH; i++) {
            for (Operation<?, ?> operation : operations()) {
                add(entries, operation, messages.any(honest(operation), 5));
            }
        }
        applyEverywhere(entries);
    }

    @Test
    void transactionsMayNestAsDeepAsTheyParseAndDeeper() {
        List<Bytes> entries = new ArrayList<>();
        TxnRequest nested = TxnRequest.getDefaultInstance();
        for (int level = 0; level < 130; level++) {
            add(entries, Operations.TXN, nested);
            nested = TxnRequest.newBuilder()
                    .addSuccess(RequestOp.newBuilder().setRequestTxn(nested))
                    .addSuccess(RequestOp.newBuilder().setRequestPut(put("level " + level)))
                    .build();
        }
        applyEverywhere(entries);
    }

    @Test
    void whatIsNoCommandOrNoRequestHasNoEffect() {
        List<Bytes> entries = new ArrayList<>();
        for (Operation<?, ?> operation : operations()) {
            byte[] whole = command(operation, honest(operation)).toByteArray();
            for (int length = 0; length < Math.min(whole.length, 40); length++) {
                entries.add(Bytes.wrap(Arrays.copyOf(whole, length)));
            }
            byte[] longer = Arrays.copyOf(whole, whole.length + 2);
            longer[whole.length] = 10;
            longer[whole.length + 1] = 100;
            entries.add(Bytes.wrap(longer));
        }
        applyEverywhere(entries);
    }

    @Test
    void aChangeOfMembershipMayBringAnyMemberInAnyContext() {
        for (int i = 0; i < 50; i++) {
            List<Member> members = new ArrayList<>(world.log.membership.members());
            io.kvorum.api.etcdserverpb.Member any = (io.kvorum.api.etcdserverpb.Member)
                    messages.any(io.kvorum.api.etcdserverpb.Member.getDefaultInstance(), 1);
            if (any.getID() != 0
                    && world.log.membership.find(new MemberId(any.getID())).isEmpty()) {
                members.add(new Member(new MemberId(any.getID()), any.getPeerURLsList(), any.getIsLearner()));
            }
            world.log.appendMembership(
                    new Membership(members, List.of(new MemberId(1_000 + i))), Bytes.wrap(new byte[i % 20]));
        }
        applyEverywhere(List.of());
    }

    @Test
    void onlyACommandOfANewerReleaseStopsAMemberAndSaysWhatToDo() {
        byte[] newer = command(Operations.PUT, put("a")).toByteArray();
        newer[1] = 99;
        world.log.appendCommand(Bytes.wrap(newer));
        world.run(Duration.ofSeconds(1));

        for (EngineWorld.Node node : world.nodes.values()) {
            assertThat(node.runtime().halted().reason())
                    .contains("operation 99", "run a release at least as new as the one that wrote it");
        }
    }

    @Test
    void anEntryThatBearsTheIdOfAnotherRequestIsNotTakenForIt() {
        world.log.quorum = false;
        var waiting = world.begin(world.node(1).service(Kv.class)::put, put("mine"), EngineWorld.CALLER);
        world.run(Duration.ofMillis(100));
        // Ids are given in order, so the next one tells the one before.
        world.log.quorum = true;
        var next = world.begin(world.node(1).service(Kv.class)::put, put("next"), EngineWorld.CALLER);
        world.run(Duration.ofMillis(100));
        assertThat(next.isOver()).isTrue();
        Command last = lastCommand();
        world.log.appendCommand(Command.encode(
                Caller.ANONYMOUS,
                Operations.COMPACT,
                last.requestId() - 1,
                1,
                0,
                0,
                CompactionRequest.getDefaultInstance()));
        world.run(Duration.ofSeconds(1));

        assertThat(waiting.isOver()).isFalse();
        assertThat(world.node(1).runtime().halted()).isNull();
    }

    private Command lastCommand() {
        var entry =
                (io.kvorum.spi.consensus.CommittedEntry.Command) world.log.entries.get(world.log.entries.size() - 1);
        return Command.decode(entry.payload());
    }

    /** One member applies everything; one starts again midway from its storage; one misses a part and takes a snapshot. */
    private void applyEverywhere(List<Bytes> entries) {
        int third = entries.size() / 3;
        append(entries.subList(0, third));
        world.restart(2);
        world.node(3).consensus().receiving = false;
        append(entries.subList(third, 2 * third));
        SnapshotTransfer.run(world, 1, 3);
        world.node(3).consensus().receiving = true;
        append(entries.subList(2 * third, entries.size()));
        world.restart(1);
        // Some of the requests switch users on.
        append(List.of(command(Operations.AUTH_DISABLE, AuthDisableRequest.getDefaultInstance())));
        world.run(Duration.ofSeconds(10));

        assertThat(world.nodes.values())
                .allSatisfy(node -> assertThat(node.runtime().halted()).isNull());
        world.call(world.node(1).service(Kv.class)::put, put("afterwards"));
        world.run(Duration.ofSeconds(1));
        assertThat(hash(2)).isEqualTo(hash(1));
        assertThat(hash(3)).isEqualTo(hash(1));
    }

    private void append(List<Bytes> entries) {
        for (int i = 0; i < entries.size(); i++) {
            world.log.appendCommand(entries.get(i));
            if (i % ENTRIES_PER_TURN == 0) {
                world.run(Duration.ofMillis(20));
            }
        }
        world.run(Duration.ofSeconds(1));
    }

    private int hash(long member) {
        return world.call(world.node(member).service(Maintenance.class)::hash, HashRequest.getDefaultInstance())
                .getHash();
    }

    /** An alarm ends after a few entries: else nothing but refusals would follow it. */
    private void add(List<Bytes> entries, Operation<?, ?> operation, Message request) {
        entries.add(command(operation, request));
        if (request instanceof AlarmRequest alarm && alarm.getAction() == AlarmAction.ACTIVATE) {
            entries.add(command(Operations.PUT, put("during an alarm")));
            // Without an id: under that of the activation it would only get the same answer again.
            entries.add(command(
                    operation,
                    alarm.toBuilder().setAction(AlarmAction.DEACTIVATE).build(),
                    ""));
        }
    }

    private Bytes command(Operation<?, ?> operation, Message request) {
        // Some have an id of their caller, which may come again with the same content or with another one.
        String retryId = random.nextInt(4) == 0 ? "id " + random.nextInt(20) : "";
        return command(operation, request, retryId);
    }

    private Bytes command(Operation<?, ?> operation, Message request, String retryId) {
        return Command.encode(
                Caller.INTERNAL, operation, nextId++, 1 + nextId % 4, random.nextLong(), 0, retryId, request);
    }

    private List<? extends Operation<?, ?>> operations() {
        return world.node(1).engine().core.state.parts().stream()
                .flatMap(part -> part.handlers().stream())
                .map(Handler::operation)
                .toList();
    }

    private static Message honest(Operation<?, ?> operation) {
        return HonestRequests.of(operation);
    }
}

package io.kvorum.ctl.lease;

import com.google.protobuf.ByteString;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.RangeRequest.SortOrder;
import io.kvorum.api.etcdserverpb.RangeRequest.SortTarget;
import io.kvorum.api.etcdserverpb.RangeResponse;
import io.kvorum.api.etcdserverpb.ResponseHeader;
import io.kvorum.api.mvccpb.Event.EventType;
import io.kvorum.api.mvccpb.KeyValue;
import io.kvorum.ctl.cli.Action;
import io.kvorum.ctl.cli.Command;
import io.kvorum.ctl.cli.CommandLine;
import io.kvorum.ctl.cli.Failure;
import io.kvorum.ctl.cli.Flag;
import io.kvorum.ctl.cli.Invocation;
import io.kvorum.ctl.output.RangeView;
import io.kvorum.ctl.server.Server;
import io.kvorum.ctl.server.ServerFailure;
import io.kvorum.ctl.session.KeyChanges;
import io.kvorum.ctl.session.Session;
import io.kvorum.ctl.text.Ranges;
import io.kvorum.ctl.text.Text;
import java.util.concurrent.atomic.AtomicReference;

/** Takes part in an election, or looks on (T188–T192). */
public final class Elect implements Action {
    private static final long SECONDS = 60;

    public static Command command() {
        return new Command("elect", "<election-name> [proposal]", "Campaigns in a leader election, or observes it")
                .with(Flag.bool("listen", "print the current leader and every change")
                        .letter('l'))
                .runs(new Elect());
    }

    @Override
    public void run(CommandLine line, Invocation invocation) {
        int words = line.words().size();
        if (words != 1 && words != 2) {
            throw Failure.badArguments("elect takes one election name argument and an optional proposal argument");
        }
        if (words == 1 && !line.isOn("listen")) {
            throw Failure.badArguments("no proposal argument but -l not set");
        }
        if (words == 2 && line.isOn("listen")) {
            throw Failure.badArguments("proposal given but -l is set");
        }
        try (Session session = Session.open(line, invocation)) {
            if (words == 1) {
                listen(line.words().get(0), session, invocation);
            } else {
                stand(line.words().get(0), Text.message(line.words().get(1)), session, invocation);
            }
        } catch (ServerFailure refused) {
            throw Session.failure(Failure.ERROR, refused);
        }
    }

    private static void stand(String name, ByteString proposal, Session session, Invocation invocation) {
        try (Contender self = Contender.enter(session.server(), name, SECONDS, proposal)) {
            invocation.process().onInterrupt(() -> Contender.giveUp(self, invocation));
            self.awaitTurn();
            RangeResponse own = self.own();
            if (own.getKvsCount() > 0) {
                self.hold(own, session, invocation);
            }
        }
        throw new Failure(Failure.ERROR, "elect: session expired");
    }

    /** Shows the oldest key of the election, its changes, and the next one when it is gone. */
    private static void listen(String name, Session session, Invocation invocation) {
        invocation.process().onInterrupt(() -> 0);
        ByteString prefix = Text.message(name + "/");
        ByteString end = Ranges.prefixEnd(prefix);
        Server server = session.server();
        AtomicReference<KeyValue> shown = new AtomicReference<>(KeyValue.getDefaultInstance());
        while (true) {
            RangeResponse first = server.call(
                    "etcdserverpb.KV/Range",
                    RangeRequest.newBuilder()
                            .setKey(prefix)
                            .setRangeEnd(end)
                            .setSortTarget(SortTarget.CREATE)
                            .setSortOrder(SortOrder.ASCEND)
                            .setLimit(1)
                            .build(),
                    RangeResponse.parser(),
                    Server.UNLIMITED);
            server = server.persistent(); // after the first response, an outage no longer ends the command
            long next = first.getHeader().getRevision() + 1;
            if (first.getKvsCount() == 0) {
                KeyChanges.observe(
                        session.server(), prefix, end, next, (answer, event) -> event.getType() != EventType.PUT);
                continue;
            }
            show(first.getHeader(), first.getKvs(0), shown, session, invocation);
            KeyChanges.observe(session.server(), first.getKvs(0).getKey(), ByteString.EMPTY, next, (answer, event) -> {
                if (event.getType() == EventType.PUT) {
                    show(answer.getHeader(), event.getKv(), shown, session, invocation);
                }
                return event.getType() == EventType.PUT;
            });
        }
    }

    private static void show(
            ResponseHeader header,
            KeyValue leader,
            AtomicReference<KeyValue> shown,
            Session session,
            Invocation invocation) {
        if (leader.equals(shown.getAndSet(leader))) {
            return; // read again after a compaction
        }
        session.print(new RangeView(
                RangeResponse.newBuilder().setHeader(header).addKvs(leader).build(), false));
        invocation.out().flush();
    }
}

package io.kvorum.ctl.lease;

import com.google.protobuf.ByteString;
import io.kvorum.api.etcdserverpb.Compare;
import io.kvorum.api.etcdserverpb.Compare.CompareResult;
import io.kvorum.api.etcdserverpb.Compare.CompareTarget;
import io.kvorum.api.etcdserverpb.DeleteRangeRequest;
import io.kvorum.api.etcdserverpb.DeleteRangeResponse;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.LeaseGrantResponse;
import io.kvorum.api.etcdserverpb.LeaseKeepAliveResponse;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.RangeRequest.SortOrder;
import io.kvorum.api.etcdserverpb.RangeRequest.SortTarget;
import io.kvorum.api.etcdserverpb.RangeResponse;
import io.kvorum.api.etcdserverpb.RequestOp;
import io.kvorum.api.etcdserverpb.ResponseHeader;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.api.etcdserverpb.TxnResponse;
import io.kvorum.api.mvccpb.KeyValue;
import io.kvorum.ctl.cli.Failure;
import io.kvorum.ctl.cli.Invocation;
import io.kvorum.ctl.output.RangeView;
import io.kvorum.ctl.server.Server;
import io.kvorum.ctl.server.ServerFailure;
import io.kvorum.ctl.session.KeyChanges;
import io.kvorum.ctl.session.Session;
import io.kvorum.ctl.text.Ranges;
import io.kvorum.ctl.text.Text;
import java.util.concurrent.CountDownLatch;

/**
 * One of those that want a lock or an office: a key below its name that lives as long as its owner. The oldest one has it
 * (T181–T189).
 */
final class Contender {
    private final Server server;
    private final ByteString prefix;
    private final ByteString key;
    private final long lease;
    private final CountDownLatch expired = new CountDownLatch(1);
    private long created;

    private Contender(Server server, String name, long lease) {
        this.server = server;
        this.lease = lease;
        this.prefix = Text.message(name + "/");
        this.key = prefix.concat(ByteString.copyFromUtf8(Long.toHexString(lease)));
    }

    /** Enters with a lease of so many seconds, which is renewed until the process ends (T187). */
    static Contender enter(Server server, String name, long seconds, ByteString value) {
        LeaseGrantResponse lease = server.call(
                "etcdserverpb.Lease/LeaseGrant",
                LeaseGrantRequest.newBuilder().setTTL(seconds).build(),
                LeaseGrantResponse.parser(),
                Server.UNLIMITED);
        Contender self = new Contender(server, name, lease.getID());
        Thread renewing = new Thread(self::renew, "lease");
        renewing.setDaemon(true);
        renewing.start();
        self.put(value);
        return self;
    }

    private void renew() {
        try (LeaseRenewal renewal = new LeaseRenewal(server, lease)) {
            LeaseKeepAliveResponse answer = renewal.renew();
            while (answer.getTTL() > 0) {
                answer = renewal.renewAfter(answer);
            }
        } catch (ServerFailure unreached) {
            // The lease ends without its renewal.
        }
        expired.countDown();
    }

    private void put(ByteString value) {
        TxnResponse answer = server.call(
                "etcdserverpb.KV/Txn",
                TxnRequest.newBuilder()
                        .addCompare(Compare.newBuilder()
                                .setTarget(CompareTarget.CREATE)
                                .setResult(CompareResult.EQUAL)
                                .setKey(key)
                                .setCreateRevision(0))
                        .addSuccess(RequestOp.newBuilder()
                                .setRequestPut(PutRequest.newBuilder()
                                        .setKey(key)
                                        .setValue(value)
                                        .setLease(lease)))
                        .build(),
                TxnResponse.parser(),
                Server.UNLIMITED);
        created = answer.getHeader().getRevision();
    }

    ByteString key() {
        return key;
    }

    /** Waits until all that came before are gone. The header of the answer that says so. */
    ResponseHeader awaitTurn() {
        while (true) {
            RangeResponse before = server.call(
                    "etcdserverpb.KV/Range",
                    youngest().setMaxCreateRevision(created - 1).build(),
                    RangeResponse.parser(),
                    Server.UNLIMITED);
            if (before.getKvsCount() == 0) {
                return before.getHeader();
            }
            KeyValue last = before.getKvs(0);
            KeyChanges.awaitDeletion(server, last.getKey(), before.getHeader().getRevision() + 1);
        }
    }

    private RangeRequest.Builder youngest() {
        return RangeRequest.newBuilder()
                .setKey(prefix)
                .setRangeEnd(Ranges.prefixEnd(prefix))
                .setSortTarget(SortTarget.CREATE)
                .setSortOrder(SortOrder.DESCEND)
                .setLimit(1);
    }

    /** The own key as it is now. */
    RangeResponse own() {
        return server.call(
                "etcdserverpb.KV/Range",
                RangeRequest.newBuilder().setKey(key).build(),
                RangeResponse.parser(),
                Server.UNLIMITED);
    }

    /** Wants it no more, or gives it back. */
    void leave() {
        server.call(
                "etcdserverpb.KV/DeleteRange",
                DeleteRangeRequest.newBuilder().setKey(key).build(),
                DeleteRangeResponse.parser(),
                Server.UNLIMITED);
    }

    /** What Ctrl-C does to one that still waits; the exit status. */
    static int giveUp(Contender self, Invocation invocation) {
        self.leave();
        invocation.error().line("Error: context canceled");
        return Failure.ERROR;
    }

    /** Prints its key, and returns when its lease has ended. A signal gives the place up and ends the program. */
    void hold(RangeResponse own, Session session, Invocation invocation) {
        // Before the key is printed: a script may send its signal as soon as it reads it.
        invocation.process().onInterrupt(() -> {
            leave();
            return 0;
        });
        session.print(new RangeView(own, false));
        invocation.out().flush();
        try {
            expired.await();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}

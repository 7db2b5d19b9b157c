package io.kvorum.ctl.lease;

import com.google.protobuf.ByteString;
import io.kvorum.api.etcdserverpb.Compare;
import io.kvorum.api.etcdserverpb.Compare.CompareResult;
import io.kvorum.api.etcdserverpb.Compare.CompareTarget;
import io.kvorum.api.etcdserverpb.DeleteRangeRequest;
import io.kvorum.api.etcdserverpb.DeleteRangeResponse;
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
import io.kvorum.client.KeptLease;
import io.kvorum.client.error.EtcdException;
import io.kvorum.ctl.cli.Failure;
import io.kvorum.ctl.cli.Invocation;
import io.kvorum.ctl.output.RangeView;
import io.kvorum.ctl.server.Server;
import io.kvorum.ctl.server.ServerFailure;
import io.kvorum.ctl.session.KeyChanges;
import io.kvorum.ctl.session.Session;
import io.kvorum.ctl.text.Ranges;
import io.kvorum.ctl.text.Text;
import java.time.Duration;
import java.util.concurrent.ExecutionException;

/**
 * One of those that want a lock or an office: a key below its name that lives as long as its owner. The oldest one has it
 * (T181–T189).
 */
final class Contender implements AutoCloseable {
    private final Server server;

    /** The same connection, waiting through outages. */
    private final Server persistent;

    private final ByteString prefix;
    private final ByteString key;
    private final KeptLease lease;
    private final Duration timeToLive;
    private long created;

    private Contender(Server server, String name, KeptLease lease, Duration timeToLive) {
        this.server = server;
        this.persistent = server.persistent();
        this.lease = lease;
        this.timeToLive = timeToLive;
        this.prefix = Text.message(name + "/");
        this.key = prefix.concat(ByteString.copyFromUtf8(Long.toHexString(lease.id())));
    }

    /** Joins the queue with a lease of this TTL, which is renewed until {@link #close}. */
    static Contender enter(Server server, String name, long seconds, ByteString value) {
        Duration timeToLive = Duration.ofSeconds(seconds);
        Contender self;
        try {
            self = new Contender(server, name, server.client().keep(timeToLive), timeToLive);
        } catch (EtcdException failure) {
            throw server.failure(failure);
        }
        try {
            self.put(value);
        } catch (ServerFailure failure) {
            self.close();
            throw failure;
        }
        return self;
    }

    /** Stops renewing the lease, which then expires by itself (T187). */
    @Override
    public void close() {
        lease.close();
    }

    private void put(ByteString value) {
        TxnResponse answer = persistent.call(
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
                                        .setLease(lease.id())))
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
            RangeResponse before = persistent.call(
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
        return persistent.call(
                "etcdserverpb.KV/Range",
                RangeRequest.newBuilder().setKey(key).build(),
                RangeResponse.parser(),
                Server.UNLIMITED);
    }

    /** Leaves the queue or gives up the lock, for a command that is being interrupted. */
    void leave() {
        delete(server, Server.UNLIMITED);
    }

    /** Gives up the lock, waiting for an unreachable server until the lease would have released it anyway. */
    void release() {
        delete(persistent, timeToLive.toNanos());
    }

    private void delete(Server from, long limit) {
        from.call(
                "etcdserverpb.KV/DeleteRange",
                DeleteRangeRequest.newBuilder().setKey(key).build(),
                DeleteRangeResponse.parser(),
                limit);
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
            lease.lost().get();
        } catch (ExecutionException rejected) {
            // A lease that cannot be renewed is lost, too.
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}

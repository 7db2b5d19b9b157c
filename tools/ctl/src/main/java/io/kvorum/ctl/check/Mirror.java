package io.kvorum.ctl.check;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.kvorum.api.etcdserverpb.DeleteRangeRequest;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.PutResponse;
import io.kvorum.api.etcdserverpb.RequestOp;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.api.etcdserverpb.TxnResponse;
import io.kvorum.api.etcdserverpb.WatchCreateRequest;
import io.kvorum.api.mvccpb.Event;
import io.kvorum.api.mvccpb.Event.EventType;
import io.kvorum.api.mvccpb.KeyValue;
import io.kvorum.cli.CommandLine;
import io.kvorum.cli.Failure;
import io.kvorum.cli.Invocation;
import io.kvorum.cli.process.Pause;
import io.kvorum.cli.process.Progress;
import io.kvorum.cli.text.Text;
import io.kvorum.client.Watcher;
import io.kvorum.client.error.CompactedException;
import io.kvorum.client.error.EtcdException;
import io.kvorum.client.keys.KeyPrefix;
import io.kvorum.ctl.server.Server;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Mirrors a key range to another cluster. The changes of one source transaction are applied in one transaction, unless they exceed
 * {@code --max-txn-ops}.
 */
final class Mirror {
    private static final long REPORT_INTERVAL = 30_000_000_000L;

    private final Server from;
    private Server to;
    private final Invocation invocation;
    private final ByteString prefix;
    private final ByteString newPrefix;
    private final long revision;
    private final long maxTxnOps;
    private final String extraKeys;
    private final AtomicLong total = new AtomicLong();

    Mirror(Server from, Server to, CommandLine line, Invocation invocation) {
        this.from = from;
        this.to = to;
        this.invocation = invocation;
        this.prefix = Text.message(line.text("prefix"));
        String other = line.text("dest-prefix");
        this.newPrefix =
                line.isOn("no-dest-prefix") ? ByteString.EMPTY : other.isEmpty() ? prefix : Text.message(other);
        this.revision = line.number("rev") - 1;
        this.maxTxnOps = Math.max(1, line.number("max-txn-ops"));
        this.extraKeys = invocation.isExact() ? "fail" : line.text(ExtraKeys.FLAG);
        Failure.require(
                List.of("fail", "delete", "keep").contains(extraKeys), "--extra-keys must be fail, delete or keep");
        Failure.require(
                revision <= 0 || !line.isGiven(ExtraKeys.FLAG),
                "--extra-keys applies to the initial copy, which --rev skips");
    }

    /** Copies the keys, then replicates changes until an error occurs. */
    void run() {
        Thread reporting = new Thread(this::report, "report");
        reporting.setDaemon(true);
        reporting.start();
        try {
            long copied = revision > 0 ? revision : copy();
            followFrom(copied + 1);
        } finally {
            reporting.interrupt();
        }
    }

    /** Waits through outages of any length. Ends only by throwing, for example if the next revision has been compacted. */
    private void followFrom(long startRevision) {
        WatchCreateRequest request = new KeyPrefix(prefix)
                .watch()
                .setStartRevision(startRevision)
                .setProgressNotify(true) // keeps the resume position of idle keys ahead of compaction
                .build();
        try (Watcher watcher = from.persistent().client().watch(request)) {
            while (true) {
                follow(watcher.next().getEventsList());
            }
        } catch (EtcdException failure) {
            if (failure instanceof CompactedException && !invocation.isExact()) {
                // The usual advice, a later revision, would skip the missing changes.
                throw new Failure(
                        Failure.ERROR,
                        "the source has compacted or lost changes that the mirror needs;"
                                + " run the command again without --rev, which compares and copies all keys");
            }
            throw from.failure(failure);
        }
    }

    /**
     * The first write reports an unreachable destination at once, except under the name etcdctl, which waits for it.
     * Later writes wait through outages.
     */
    private void write(String method, MessageLite request, Parser<? extends MessageLite> responses) {
        to.call(method, request, responses, Server.UNLIMITED);
        to = to.persistent();
    }

    private void report() {
        Pause.of(REPORT_INTERVAL);
        while (!Thread.currentThread().isInterrupted()) {
            invocation.out().line(total.toString()).flush();
            Pause.of(REPORT_INTERVAL);
        }
    }

    /** Copies all keys at one revision, and returns that revision. */
    private long copy() {
        ExtraKeys extra = new ExtraKeys(from, prefix, to, newPrefix);
        long compared = invocation.isExact()
                ? extra.refuseDeleted(invocation.error())
                : extraKeys.equals("keep") ? 0 : extra.resolve(extraKeys.equals("delete"));
        KeyPages source = new KeyPages(from, new KeyPrefix(prefix).range().setRevision(compared));
        try (Progress progress = new Progress(invocation)) {
            for (KeyValue row = source.next(); row != null; row = source.next()) {
                write("etcdserverpb.KV/Put", put(row), PutResponse.parser());
                progress.count(total.incrementAndGet(), source.count(), "keys copied");
            }
        }
        return source.revision();
    }

    private PutRequest put(KeyValue row) {
        return PutRequest.newBuilder()
                .setKey(renamed(row.getKey()))
                .setValue(row.getValue())
                .build();
    }

    private ByteString renamed(ByteString key) {
        return newPrefix.concat(key.substring(prefix.size()));
    }

    /** One transaction for each revision, or several if it is too large. */
    private void follow(List<Event> events) {
        List<RequestOp> changes = new ArrayList<>();
        long changedAt = 0;
        for (Event event : events) {
            if (event.getKv().getModRevision() > changedAt || changes.size() >= maxTxnOps) {
                send(changes);
            }
            changedAt = event.getKv().getModRevision();
            changes.add(change(event));
            total.incrementAndGet();
        }
        send(changes);
    }

    private RequestOp change(Event event) {
        KeyValue row = event.getKv();
        RequestOp.Builder change = RequestOp.newBuilder();
        if (event.getType() == EventType.PUT) {
            change.setRequestPut(put(row));
        } else {
            change.setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(renamed(row.getKey())));
        }
        return change.build();
    }

    private void send(List<RequestOp> changes) {
        if (!changes.isEmpty()) {
            write(
                    "etcdserverpb.KV/Txn",
                    TxnRequest.newBuilder().addAllSuccess(changes).build(),
                    TxnResponse.parser());
            changes.clear();
        }
    }
}

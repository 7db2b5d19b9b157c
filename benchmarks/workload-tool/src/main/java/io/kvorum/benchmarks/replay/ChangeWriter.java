package io.kvorum.benchmarks.replay;

import com.google.common.collect.Lists;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.grpc.Status;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.RangeResponse;
import io.kvorum.api.mvccpb.Event;
import io.kvorum.api.mvccpb.KeyValue;
import io.kvorum.benchmarks.endpoint.Endpoint;
import io.kvorum.benchmarks.endpoint.Exchange;
import io.kvorum.benchmarks.endpoint.Leases;
import io.kvorum.benchmarks.endpoint.Translation;
import io.kvorum.benchmarks.recording.Entry;
import io.kvorum.benchmarks.recording.Methods;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;

/**
 * Makes the changes that no replayed call makes: the history in a backup, expiries, and writes that bypassed the recorder. Changes of
 * different keys are sent concurrently.
 */
final class ChangeWriter {
    private static final int IN_FLIGHT_PER_COPY = 32;

    /** The default of {@code --max-txn-ops}. */
    private static final int TRANSACTION_WRITES_MAX = 128;

    /** The key of a lock appears within a few round trips, unless its call has failed. */
    private static final int LOCK_READS_MAX = 1_000;

    private record Write(long revision, List<ByteString> keys, List<Translation> copies, List<Exchange> exchanges) {}

    private final Endpoint target;
    private final LongTable revisions;
    private final Leases leases;
    private final Tally tally;
    private final Queue<Write> inFlight = new ArrayDeque<>();
    private final Set<ByteString> busyKeys = new HashSet<>();

    ChangeWriter(Endpoint target, LongTable revisions, Leases leases, Tally tally) {
        this.target = target;
        this.revisions = revisions;
        this.leases = leases;
        this.tally = tally;
    }

    /** Starts to write a change. {@link #flush} waits for it. */
    void write(Entry.Change change, List<Translation> copies) {
        long ended = leases.endedBy(change);
        // A change without a time is never an expiry.
        if (change.micros() > 0 && leases.isDue(ended, change.micros()) && leases.remove(ended)) {
            flush();
            complete(Methods.LEASE_REVOKE, change.revision(), copies, send(copies, Leases.revocation(ended)));
            return;
        }
        for (List<Event> events : Lists.partition(change.events(), TRANSACTION_WRITES_MAX)) {
            for (Event event : events) {
                if (leases.add(event.getKv().getLease())) {
                    complete(
                            Methods.LEASE_GRANT,
                            0,
                            copies,
                            send(copies, Leases.grant(event.getKv().getLease())));
                }
            }
            List<ByteString> keys =
                    events.stream().map(event -> event.getKv().getKey()).toList();
            while (inFlight.size() >= IN_FLIGHT_PER_COPY || keys.stream().anyMatch(busyKeys::contains)) {
                completeOldest();
            }
            busyKeys.addAll(keys);
            Message txn = new Entry.Change(0, 0, events).asTxn();
            inFlight.add(new Write(change.revision(), keys, copies, send(copies, txn)));
        }
    }

    /**
     * Waits until the server has created the key of a call to lock or campaign, so that later calls queue behind it.
     *
     * @param pending whether that call is still in progress
     */
    void awaitLockKey(KeyValue recorded, long revision, List<Translation> copies, boolean pending) {
        for (Translation translation : copies) {
            Message read = translation.request(
                    RangeRequest.newBuilder().setKey(recorded.getKey()).build());
            RangeResponse found = (RangeResponse) target.admin(read);
            for (int i = 0; pending && found.getCount() == 0 && i < LOCK_READS_MAX; i++) {
                found = (RangeResponse) target.admin(read);
            }
            long created = found.getCount() == 0
                    ? Methods.revision(found)
                    : found.getKvs(0).getCreateRevision();
            revisions.set(revision, translation.copy.number(), created);
        }
    }

    void flush() {
        while (!inFlight.isEmpty()) {
            completeOldest();
        }
    }

    private void completeOldest() {
        Write write = inFlight.remove();
        write.keys().forEach(busyKeys::remove);
        complete(Methods.TXN, write.revision(), write.copies(), write.exchanges());
    }

    private List<Exchange> send(List<Translation> copies, Message request) {
        String method = Methods.of(request);
        List<Exchange> exchanges = new ArrayList<>();
        for (Translation translation : copies) {
            Entry.Open open = new Entry.Open(0, 0, translation.copy.number(), Entry.ADMINISTRATOR, method);
            Exchange exchange = new Exchange(target, open, response -> true, started -> tally.ended(method, started));
            exchanges.add(exchange.send(translation.request(request)));
        }
        return exchanges;
    }

    /** @param revision 0 if the call creates none */
    private void complete(String method, long revision, List<Translation> copies, List<Exchange> exchanges) {
        for (int i = 0; i < copies.size(); i++) {
            Status status = exchanges.get(i).await();
            if (status.getCode() == Status.Code.INVALID_ARGUMENT) {
                // The target's limits are lower than those of the recorded server.
                tally.fail(method, status);
            } else {
                tally.compare(method, Status.Code.OK, status);
            }
            if (revision > 0) {
                long written = Methods.revision(exchanges.get(i).response());
                revisions.set(revision, copies.get(i).copy.number(), written);
            }
        }
    }
}

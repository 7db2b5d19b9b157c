package io.kvorum.benchmarks.replay;

import com.google.common.collect.Lists;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.grpc.Status;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.LeaseRevokeRequest;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.RangeResponse;
import io.kvorum.api.mvccpb.Event;
import io.kvorum.benchmarks.endpoint.Endpoint;
import io.kvorum.benchmarks.recording.Entry;
import io.kvorum.benchmarks.recording.Methods;
import java.util.ArrayDeque;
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

    private record Write(long revision, List<ByteString> keys, List<Copy> copies, List<Exchange> exchanges) {}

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
    void write(Entry.Change change, List<Copy> copies) {
        long expired = leases.removeExpired(change);
        if (expired != 0) {
            flush();
            call(
                    copies,
                    Methods.LEASE_REVOKE,
                    LeaseRevokeRequest.newBuilder().setID(expired).build(),
                    change.revision());
            return;
        }
        for (List<Event> events : Lists.partition(change.events(), TRANSACTION_WRITES_MAX)) {
            events.stream()
                    .map(event -> event.getKv().getLease())
                    .filter(leases::add)
                    .forEach(lease -> call(
                            copies,
                            Methods.LEASE_GRANT,
                            LeaseGrantRequest.newBuilder()
                                    .setID(lease)
                                    .setTTL(Copy.LEASE_SECONDS)
                                    .build(),
                            0));
            List<ByteString> keys =
                    events.stream().map(event -> event.getKv().getKey()).toList();
            while (inFlight.size() >= IN_FLIGHT_PER_COPY || keys.stream().anyMatch(busyKeys::contains)) {
                completeOldest();
            }
            busyKeys.addAll(keys);
            inFlight.add(new Write(
                    change.revision(),
                    keys,
                    copies,
                    send(copies, Methods.TXN, new Entry.Change(0, 0, events).asTxn())));
        }
    }

    /**
     * Waits until the server has created the key of a call to lock or campaign, so that later calls queue behind it.
     *
     * @param pending whether that call is still in progress
     */
    void awaitLockKey(Entry.Change creation, List<Copy> copies, boolean pending) {
        for (Copy copy : copies) {
            RangeRequest read = RangeRequest.newBuilder()
                    .setKey(copy.key(creation.events().get(0).getKv().getKey()))
                    .build();
            RangeResponse found = (RangeResponse) target.admin(Methods.RANGE, read);
            for (int i = 0; pending && found.getCount() == 0 && i < LOCK_READS_MAX; i++) {
                found = (RangeResponse) target.admin(Methods.RANGE, read);
            }
            revisions.set(
                    creation.revision(),
                    copy.number,
                    found.getCount() == 0
                            ? Methods.revision(found)
                            : found.getKvs(0).getCreateRevision());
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

    private void call(List<Copy> copies, String method, Message request, long revision) {
        complete(method, revision, copies, send(copies, method, request));
    }

    private List<Exchange> send(List<Copy> copies, String method, Message request) {
        Entry.Open open = new Entry.Open(0, 0, 0, Entry.ADMINISTRATOR, method);
        return copies.stream()
                .map(copy -> new Exchange(target, copy.number, open, tally).send(copy.translate(request)))
                .toList();
    }

    /** @param revision 0 if the call creates none */
    private void complete(String method, long revision, List<Copy> copies, List<Exchange> exchanges) {
        for (int i = 0; i < copies.size(); i++) {
            Status status = exchanges.get(i).await();
            if (status.getCode() == Status.Code.INVALID_ARGUMENT) {
                // The target's limits are lower than those of the recorded server.
                tally.fail(method, status);
            } else {
                tally.compare(method, Status.Code.OK, status);
            }
            if (revision > 0) {
                revisions.set(
                        revision,
                        copies.get(i).number,
                        Methods.revision(exchanges.get(i).response()));
            }
        }
    }
}

package io.kvorum.e2e.stress;

import static io.kvorum.e2e.fixtures.GrpcClient.bytes;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.kvorum.api.etcdserverpb.DeleteRangeRequest;
import io.kvorum.api.etcdserverpb.KVGrpc;
import io.kvorum.api.v3electionpb.CampaignRequest;
import io.kvorum.api.v3electionpb.ElectionGrpc;
import io.kvorum.api.v3lockpb.LockGrpc;
import io.kvorum.api.v3lockpb.LockRequest;
import io.kvorum.e2e.fixtures.ManyKeys;
import io.kvorum.e2e.fixtures.Requests;
import io.kvorum.testing.TestMember;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/** The clients that keep no state between their steps. */
final class LoadClients {
    /** On a busy machine, a member that sees 32 cores may get a fraction of one. Its writes then time out for minutes. */
    static final int OUTAGE_SECONDS_MAX = 300;

    private LoadClients() {}

    /** Puts the next block of keys. */
    static void write(Client client) {
        Data data = client.data;
        int first = client.nextBlock();
        int serial = client.run.serials.incrementAndGet();
        long newest = client.history.newest.get();
        long revision = client.connection.put(first, data.batch(), data::key, number -> data.value(number, serial), 0);
        client.history.written(first, serial, client.history.revision(revision, newest + 1));
        client.run.writesAcknowledged.incrementAndGet();
        client.pause(client.run.writersPauseMillis);
    }

    /**
     * Reads a key, deletes it and renews a lease a few times per second. While a majority is healthy, each call succeeds, whatever the others
     * do, if necessary when repeated after a timeout or an election. Only a deletion may be refused, because it shares the queue of writes.
     */
    static void beModest(Client client) {
        long lease = client.run.modestLease;
        Connection connection = client.connection;
        persist(client, "read", connection::revision);
        var deletion = Requests.delete("modest", "").build();
        persist(client, "deletion", () -> connection.kv().deleteRange(deletion));
        Promise promise = Promise.LEASES_LAST_THEIR_TTL;
        persist(client, "renewal", () -> promise.require(connection.renew(lease) > 0, "a long lease has ended"));
        client.run.modestRounds.incrementAndGet();
        client.pause(100);
        // The deletion needs something to delete. No promise covers the put, so it must not delay the next round.
        var put = Requests.put("modest", "");
        connection.stub(KVGrpc::newFutureStub, Run.TIMEOUT).put(put.build());
    }

    private static void persist(Client client, String name, Runnable call) {
        Members members = client.run.members;
        for (long since = System.nanoTime(); true; client.pause(100)) {
            TestMember member = client.connection.member();
            boolean hadMajority = members.hasHealthyMajority();
            Status status = client.connection.attempt(call);
            if (status.isOk() || client.isStopping()) {
                return;
            } else if (!hadMajority || !members.hasHealthyMajority()) {
                since = System.nanoTime();
            } else if (members.isHealthy(member)) {
                long seconds = Duration.ofNanos(System.nanoTime() - since).toSeconds();
                boolean refused = status.toString().matches(".*(too many requests|RESOURCE_EXHAUSTED).*");
                boolean served = (!refused || name.equals("deletion")) && seconds <= OUTAGE_SECONDS_MAX;
                Promise.A_MODEST_CLIENT_IS_SERVED.require(served, "%s after %d s: %s", name, seconds, status);
            }
            if (client.connection.member().equals(member)) {
                client.connection.reconnect();
            }
        }
    }

    /** Deletes ranges of any size, with or without asking for their values. */
    static void delete(Client client) {
        Draw draw = client.draw;
        client.pause(draw.longTail(100, 4_000));
        if (client.isStopping() || isEarly(client)) {
            return; // A deletion with an unknown outcome would exempt its keys from the check of writes.
        }
        int first = draw.oneOf(0, client.anyNumber());
        int count = draw.oneOf(client.data.keys(), draw.longTail(1, client.data.keys()));
        var request = DeleteRangeRequest.newBuilder().setPrevKv(draw.percent(30));
        request.setKey(client.data.key(first)).setRangeEnd(client.data.key(first + count));
        History history = client.history;
        history.deletions.add(new History.Deletion(first, first + count, history.newest.get(), Long.MAX_VALUE));
        var response = client.connection.kv().deleteRange(request.build());
        long until = response.getHeader().getRevision();
        long after = response.getDeleted() > 0 ? until - 1 : until;
        if (after < until) {
            history.countEvents(until, response.getDeleted());
        }
        var rows = response.getPrevKvsList();
        rows.forEach(row -> history.found(history.intact(row, false), row.getModRevision(), after));
        history.deletions.set(history.deletions.size() - 1, new History.Deletion(first, first + count, after, until));
    }

    /** Whether freeing space now would keep the seed from its limit. */
    private static boolean isEarly(Client client) {
        return client.run.conditions.limit().isSpace() && !client.run.reached.contains(client.run.conditions.limit());
    }

    /** Attaches keys to a short lease, detaches one, and renews the lease a few times. The others must stay for the TTL, and go together. */
    static void holdLease(Client client) {
        Connection connection = client.connection;
        int seconds = client.draw.between(2, 3);
        // The TTL counts from before the request until after the response, so a slow machine cannot shorten it.
        AtomicLong renewed = new AtomicLong(System.nanoTime());
        long lease = connection.grant(seconds);
        ManyKeys keys = new ManyKeys("leased/" + lease + "/");
        int count = client.draw.longTail(2, 128);
        connection.put(0, count, keys::key, number -> ByteString.EMPTY, lease);
        connection.put(0, 1, keys::key, number -> ByteString.EMPTY, 0);
        long lastRenewal = renewed.get() + client.draw.oneOf(0, 1, 3) * 1_000_000_000L;
        for (AtomicLong left = new AtomicLong(count); left.get() > 1 && !client.isStopping(); client.wander(100)) {
            connection.attempt(() -> {
                long now = System.nanoTime();
                long ttl = now < lastRenewal && client.draw.percent(25) ? connection.renew(lease) : Long.MAX_VALUE;
                renewed.set(ttl == seconds ? now : renewed.get());
                left.set(connection.count(keys));
                long millis = (System.nanoTime() - renewed.get()) / 1_000_000;
                boolean ended = left.get() == 1 || ttl <= 0;
                Promise promise = Promise.LEASES_LAST_THEIR_TTL;
                promise.require(!ended || millis + 20 >= seconds * 1_000L, "%d s ended after %d ms", seconds, millis);
                promise.require(left.get() == 1 || left.get() == count, "%s of %d keys are left", left, count);
            });
        }
    }

    /** Takes a lock or wins an election. Its calls have short timeouts, and it repeats them with the same lease, as etcd's clients do. */
    static void contend(Client client) {
        Connection connection = client.connection;
        long lease = connection.grant(Run.LONG_LEASE_SECONDS);
        // Several names, so that some locks are free and others have a queue.
        int names = 1 + client.run.conditions.clients().getOrDefault(client.kind, 1) / 3;
        String name = client.kind + "-" + Math.floorMod(lease, names);
        var lock = LockRequest.newBuilder().setName(bytes(name)).setLease(lease);
        var campaign = CampaignRequest.newBuilder().setName(bytes(name)).setLease(lease);
        Supplier<Duration> timeout = () -> Duration.ofMillis(client.draw.longTail(1, 1_000));
        Runnable acquire = client.kind == ClientKind.LOCKER
                ? () -> connection
                        .stub(LockGrpc::newBlockingStub, timeout.get())
                        .lock(lock.build())
                : () -> connection
                        .stub(ElectionGrpc::newBlockingStub, timeout.get())
                        .campaign(campaign.build());
        boolean timedOut = false;
        for (Status status = connection.attempt(acquire); !status.isOk(); status = connection.attempt(acquire)) {
            timedOut |= status.getCode() == Status.Code.DEADLINE_EXCEEDED;
            client.pause(status.getCode() == Status.Code.DEADLINE_EXCEEDED ? 0 : 100);
            if (client.isStopping()) {
                return;
            }
        }
        Long holder = client.run.holders.put(name, lease);
        Promise.HOLDERS_NEVER_OVERLAP.require(holder == null, "lease %d got %s while %d held it", lease, name, holder);
        client.pause(client.draw.longTail(5, 500));
        client.run.holders.remove(name);
        // Timeouts alone would leave no holders to compare.
        client.run.reached.addAll(timedOut ? Set.of(Limit.TIMEOUTS) : Set.of());
        for (boolean released = false; !released && !client.isStopping(); ) {
            Status status = connection.attempt(() -> connection.revoke(lease));
            released = status.isOk() || status.getCode() == Status.Code.NOT_FOUND;
            client.pause(client.draw.longTail(1, 500));
        }
    }

    /** Compacts all or nearly all history, and often defragments a member, as an operator would. */
    static void compact(Client client) {
        client.wander(client.draw.longTail(400, 2_500));
        if (!isEarly(client)) {
            long revision = Math.max(1, client.connection.revision() - client.draw.oneOf(0, 10, 100));
            client.connection.compact(revision, client.draw.percent(30));
            if (client.draw.percent(40)) {
                client.connection.defragment();
            }
            client.connection.disarm();
        }
    }
}

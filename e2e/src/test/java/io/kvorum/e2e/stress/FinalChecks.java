package io.kvorum.e2e.stress;

import static io.kvorum.e2e.stress.Conditions.MIB;

import com.google.common.collect.Range;
import io.kvorum.api.etcdserverpb.AlarmType;
import io.kvorum.api.etcdserverpb.HashKVRequest;
import io.kvorum.api.etcdserverpb.HashKVResponse;
import io.kvorum.api.etcdserverpb.LeaseLeasesRequest;
import io.kvorum.api.etcdserverpb.LeaseTimeToLiveRequest;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.RangeResponse;
import io.kvorum.api.etcdserverpb.StatusRequest;
import io.kvorum.e2e.fixtures.ManyKeys;
import io.kvorum.e2e.fixtures.Requests;
import io.kvorum.state.retry.RetryWindow;
import io.kvorum.testing.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The promises that are checked when the clients have stopped. The later checks compact and delete. */
record FinalChecks(Run run, Connection operator, Conditions.Settings settings, Data data) {
    private static final String BUGS = "MemoryError|LEAK:|(NullPointer|OutOfBounds|Cast|Modification|Count)Exception";
    private static final ManyKeys LEASED = new ManyKeys("leased/");
    private static final PutRequest SMALL_PUT = Requests.put("idle", "").build();

    void perform(Footprint idle) {
        membersSurvive();
        leasesExpire();
        atEachMember(this::writesStay);
        membersAgree();
        sizeInUseIsTrue();
        writesResume();
        deletedDataMakesRoom();
        resourcesAreReleased(idle);
        membersSurvive();
    }

    /** No member exits or hangs by itself, or logs a bug or a corruption. */
    private void membersSurvive() {
        atEachMember(Connection::revision);
        var bugs = run.members.logLines(BUGS).findFirst();
        Promise.MEMBERS_KEEP_RUNNING.require(bugs.isEmpty(), "%s", bugs);
        var alarms = operator.insist(Connection::alarms);
        boolean corrupt = alarms.stream().anyMatch(alarm -> alarm.getAlarm() == AlarmType.CORRUPT);
        Promise.MEMBERS_AGREE.require(!corrupt, "%s", alarms);
    }

    /** The short leases expire by themselves, and no key outlasts its lease. */
    private void leasesExpire() {
        boolean expired = Await.holdsWithin(Run.TIMEOUT, () -> operator.insist(FinalChecks::revokeLongLeases) == 0);
        Promise.LEASES_LAST_THEIR_TTL.require(expired, "a lease does not expire");
        for (RangeRequest.Builder range : List.of(Requests.range("A", "Z"), LEASED.range())) {
            for (var response : atEachMember(member -> member.kv().range(range.build()))) {
                boolean left = response.getKvsList().stream().anyMatch(row -> row.getLease() != 0);
                Promise.LEASES_LAST_THEIR_TTL.require(!left, "a key has outlasted its lease: %s", response);
            }
        }
    }

    /** Returns the number of all leases. */
    private static int revokeLongLeases(Connection connection) {
        var all = connection.leases().leaseLeases(LeaseLeasesRequest.getDefaultInstance());
        for (var lease : all.getLeasesList()) {
            var request = LeaseTimeToLiveRequest.newBuilder().setID(lease.getID());
            if (connection.leases().leaseTimeToLive(request.build()).getGrantedTTL() == Run.LONG_LEASE_SECONDS) {
                connection.revoke(lease.getID());
            }
        }
        return all.getLeasesCount();
    }

    /** The member has every acknowledged write. Of a large store, only about 48 MiB of values are read. */
    private boolean writesStay(Connection connection) {
        int keys = data.keysAfter(run.putsSent.get());
        int step = 1 + MIB / data.rowBytes();
        for (int first = 0; first < keys; first += step) {
            var range = data.range(first, first + step).setKeysOnly(run.draw.between(0, keys / step) > 48);
            long newest = run.history.newest.get();
            RangeResponse response = connection.insist(member -> member.kv().range(range.build()));
            run.history.read(first, first + step, range.build(), response, newest);
        }
        long residents = connection.count(Data.RESIDENT);
        Promise.READS_ARE_CURRENT.require(residents == data.residents(), "%d resident keys are left", residents);
        return true;
    }

    /** All members have the same data. Late writes and compactions may still arrive, so hashes count only at equal revisions. */
    private void membersAgree() {
        List<HashKVResponse> all = Await.answer(Run.TIMEOUT, () -> "the members reach the same revisions", () -> {
            var hashes = atEachMember(member -> member.maintenance().hashKV(HashKVRequest.getDefaultInstance()));
            var revisions = hashes.stream().map(hash -> List.of(hash.getCompactRevision(), hash.getHashRevision()));
            return revisions.distinct().count() == 1 ? Optional.of(hashes) : Optional.empty();
        });
        var values = all.stream().map(HashKVResponse::getHash).distinct().toList();
        Promise.MEMBERS_AGREE.require(values.size() == 1, "their hashes are %s", values);
        long compacted = all.get(0).getCompactRevision();
        Promise.HISTORY_STAYS.require(compacted <= run.history.compactable.get(), "%d was compacted", compacted);
    }

    /** After a compaction, the reported size in use is near that of the live data, allowing for compression and overhead. */
    private void sizeInUseIsTrue() {
        compact();
        long live = operator.insist(connection -> connection.count(Data.WRITTEN));
        long payload = live * (8 + data.padding() + data.length());
        long least = live + payload * data.entropy() / 32 + run.preparedBytes / 4;
        // The keys of the last deletion stay until a later revision is compacted.
        long overhead = 304 * live + (long) data.keys() * (64 + data.padding()) + 16L * MIB;
        // The responses to a flood of request IDs are live data for 15 minutes.
        long remembered = run.conditions.episodes().contains(Episode.LEAKS) ? RetryWindow.BYTES_MAX : 0;
        long most = 3 * (run.preparedBytes + payload) + overhead + remembered;
        var request = StatusRequest.getDefaultInstance();
        Function<Connection, Long> size =
                member -> member.maintenance().status(request).getDbSizeInUse();
        Range<Long> expected = Range.closed(least, most);
        boolean right = Await.holdsWithin(Run.TIMEOUT, () -> expected.containsAll(atEachMember(size)));
        Promise.THE_SIZE_IN_USE_IS_TRUE.require(right, "it is %s, not in %s", atEachMember(size), expected);
    }

    /** Writes resume once the data is deleted: by themselves with {@code --auto-reclaim}, and otherwise after the manual's steps. */
    private void writesResume() {
        List.of(Data.WRITTEN, Data.BALLAST, LEASED).forEach(this::delete);
        if (!settings.autoReclaim()) {
            compact();
            atEachMember(Connection::defragment);
            operator.insist(Connection::disarm);
        }
        atEachMember(member -> member.kv().put(SMALL_PUT));
    }

    /** With {@code --auto-reclaim}, no write is refused while the live data and the retained history take 55 % of the quota. */
    private void deletedDataMakesRoom() {
        int bytes = Math.max(MIB / 2, data.length());
        int count = settings.quotaMib() * MIB / 100 * 55 / bytes;
        for (int round = 0; round < 2 && settings.autoReclaim() && run.conditions.limit() == Limit.QUOTA; round++) {
            // The deleted data must leave the retention, and a member learns the age of a revision a little late.
            Await.pause(Duration.ofSeconds(settings.retentionSeconds() + 3L));
            for (int i = 0; i < count; i++) {
                var put = Requests.put(Data.WRITTEN.prefix() + i, "").setValue(Data.noise(i, bytes));
                String status = "" + operator.attempt(() -> operator.kv().put(put.build()));
                Promise.DELETED_DATA_MAKES_ROOM.require(!status.contains("space exceeded"), "put %d: %s", i, status);
            }
            // Applications compact too, so the deletion may be all the history that there is.
            compact();
            delete(Data.WRITTEN);
        }
    }

    /** When the clients and their data are gone, each member returns to its idle level. Only the tree needs a defragmentation for that. */
    private void resourcesAreReleased(Footprint idle) {
        run.note("the members become idle");
        // The keys of the last deletion stay until a later revision is compacted.
        operator.insist(member -> member.kv().put(SMALL_PUT));
        compact();
        idle.requireAgain(run.members, Footprint.METRICS);
        atEachMember(Connection::defragment);
        int log = run.conditions.server().flags().toString().contains("catchup-bytes-max") ? 150 : 300;
        idle.requireAgain(run.members, Map.of("disk", 16 * MIB, "log", log * MIB, "deleted open files", 0));
    }

    /** Repeats the calls at each member until they succeed. */
    private <R> List<R> atEachMember(Function<Connection, R> calls) {
        List<R> results = new ArrayList<>();
        for (var member : run.members.present()) {
            try (Connection connection = new Connection(run, List.of(member))) {
                results.add(connection.insist(calls));
            }
        }
        return results;
    }

    private void delete(ManyKeys keys) {
        operator.insist(member -> member.kv().deleteRange(keys.deletion().build()));
    }

    private void compact() {
        long revision = operator.insist(Connection::revision);
        Await.until(Run.TIMEOUT, () -> "a compaction", () -> operator.compact(revision, true));
    }
}

package io.kvorum.e2e.stress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.kvorum.api.etcdserverpb.HashKVRequest;
import io.kvorum.api.etcdserverpb.HashKVResponse;
import io.kvorum.e2e.stress.Records.Setback;
import io.kvorum.e2e.stress.Records.Tenure;
import io.kvorum.testing.Await;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The promises to clients. A promise names no mechanism of the server, and has no exception for a seed. */
final class ServicePromises {
    /** On a busy machine, a member that sees 32 cores may get a fraction of one. Its writes then time out for minutes. */
    static final int OUTAGE_SECONDS_MAX = 300;

    private ServicePromises() {}

    /** No member exits or hangs by itself. */
    static void membersSurvive(Run run) {
        run.atEachMember(connection -> {
            connection.insist(Connection::revision);
            none(connection.member().log().lines(), line -> line.matches(".*OutOf(Direct)?MemoryError.*"));
        });
    }

    /** Acknowledged writes stay until they are deleted. */
    static void writesStay(Run run) {
        long[] expected = new long[run.keys()];
        for (Records.Change write : run.records.writes) {
            numbers(run, write).forEach(key -> expected[key] = Math.max(expected[key], write.revision()));
        }
        for (Records.Change deletion : run.records.deletions) {
            numbers(run, deletion)
                    .forEach(key -> expected[key] = expected[key] > deletion.revision() ? expected[key] : 0);
        }
        run.atEachMember(connection -> {
            long[] found = run.modRevisions(connection);
            IntStream lost = IntStream.range(0, found.length).filter(key -> found[key] < expected[key]);
            none(lost.mapToObj(key -> key + " at " + found[key] + ", not " + expected[key]), key -> true);
        });
    }

    private static IntStream numbers(Run run, Records.Change change) {
        return IntStream.range(change.first(), Math.min(run.keys(), change.first() + change.count()));
    }

    /** All members have the same data. Late writes and compactions may still arrive, so hashes count only at equal revisions. */
    static void membersAgree(Run run) {
        Set<Integer> hashes = new HashSet<>();
        Await.until(Run.TIMEOUT, () -> "the members reach the same revisions", () -> {
            Set<List<Long>> revisions = new HashSet<>();
            hashes.clear();
            run.atEachMember(connection -> {
                HashKVResponse hash = connection.insist(ServicePromises::hash);
                revisions.add(List.of(hash.getCompactRevision(), hash.getHashRevision()));
                hashes.add(hash.getHash());
            });
            return revisions.size() == 1;
        });
        assertThat(hashes).as("the members' hashes").hasSize(1);
    }

    static HashKVResponse hash(Connection connection) {
        return connection.maintenance().hashKV(HashKVRequest.getDefaultInstance());
    }

    /** A watcher gets every event in order, or a cancellation that the manual describes. */
    static void watchersMissNothing(Run run) {
        String documented = "cancelled: .*(too many requests|memory|auth token).*";
        none(
                run.records.watchGaps.stream(),
                gap -> gap.compactRevision() <= gap.previous() && !gap.instead().matches(documented));
        none(
                run.records.eventCounts.entrySet().stream(),
                counts -> counts.getValue().size() > 1);
    }

    /** A lock or an election has one holder at a time. */
    static void holdersNeverOverlap(Run run) {
        Map<String, Tenure> latest = new HashMap<>();
        run.records.tenures.stream()
                .sorted(Comparator.comparingLong(Tenure::from))
                .forEach(tenure -> {
                    Tenure previous = latest.put(tenure.name(), tenure);
                    if (previous != null && previous.until() > tenure.from()) {
                        fail("%s began during %s", tenure, previous);
                    }
                });
    }

    /**
     * While a majority is healthy, a modest client's reads, deletions and renewals succeed, whatever the others do. It may have to repeat
     * one after a timeout or an election. Only a deletion may be refused for a while, because it shares the queue of writes.
     */
    static void modestClientIsServed(Run run) {
        run.note("longest setback: " + run.records.setbacks.stream().max(Comparator.comparingLong(Setback::seconds)));
        none(run.records.setbacks.stream(), setback -> {
            boolean refused = setback.status().toString().matches(".*(too many requests|RESOURCE_EXHAUSTED).*");
            return refused && !setback.call().equals(ModestClient.DELETION) || setback.seconds() > OUTAGE_SECONDS_MAX;
        });
    }

    private static <T> void none(Stream<T> facts, Predicate<T> isBreach) {
        List<T> breaches = facts.filter(isBreach).toList();
        if (!breaches.isEmpty()) {
            fail("%d times, first %s", breaches.size(), breaches.get(0));
        }
    }
}

package io.kvorum.e2e.stress;

import static io.kvorum.e2e.stress.Conditions.MIB;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.kvorum.api.etcdserverpb.AlarmMember;
import io.kvorum.api.etcdserverpb.AlarmRequest;
import io.kvorum.api.etcdserverpb.AlarmType;
import io.kvorum.api.etcdserverpb.DefragmentRequest;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.StatusRequest;
import io.kvorum.benchmarks.server.ProgramRun;
import io.kvorum.e2e.fixtures.Requests;
import io.kvorum.testing.Await;
import io.kvorum.testing.TestMember;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The promises to operators. They compact and delete, so they are checked last. */
final class SpacePromises {
    private SpacePromises() {}

    /** The resources that an idle member uses after a compaction. Its log has a bound of its own, and does not count. */
    record Costs(long puts, long diskBytes, long heapBytes, double threads, double files) {
        static Costs of(Run run) {
            TestMember member = run.members.present().get(0);
            Members.Metrics now = run.members.metrics(member);
            String jcmd = run.members.javaHome.resolve("bin/jcmd").toString();
            try {
                String objects =
                        ProgramRun.outputOf(List.of(jcmd, "" + member.process().pid(), "GC.class_histogram"));
                long heap = Long.parseLong(
                        objects.substring(objects.lastIndexOf(' ')).strip());
                long disk = bytes(member.dataDirectory().toFile());
                long puts = run.records.putsAcknowledged.get();
                return new Costs(puts, disk, heap, now.of("jvm_threads_current"), now.of("process_open_fds"));
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }

        /** Unlike {@code Files.walk}, this tolerates files that disappear meanwhile. */
        private static long bytes(File file) {
            File[] children = file.listFiles(child -> !child.getName().equals("wal"));
            return children == null
                    ? file.length()
                    : Stream.of(children).mapToLong(Costs::bytes).sum();
        }
    }

    /** A member removes history by itself only with {@code --auto-reclaim}, and only where that can free something. */
    static void usefulHistoryStays(Run run) {
        Conditions conditions = run.conditions;
        boolean requested = conditions.clients().containsKey(ClientKind.COMPACTOR) || conditions.limit() == Limit.AGE;
        if (!requested && (!conditions.settings().autoReclaim() || conditions.onlyInserts())) {
            long compacted = run.operator.insist(ServicePromises::hash).getCompactRevision();
            assertThat(compacted).as("the compacted revision").isNotPositive();
        }
    }

    /** While the live data stays the same, disk, heap, threads and open files level off. Caches and thread pools may still fill. */
    static void costsLevelOff(Run run) {
        Conditions.Machine machine = run.conditions.machine();
        run.youngCosts.ifPresent(young ->
                Await.until(Duration.ofSeconds(30), () -> young + " grew to " + Costs.of(run), () -> {
                    Costs old = Costs.of(run);
                    run.note(young + " became " + old);
                    return old.diskBytes() - young.diskBytes() <= 48L * MIB
                            && old.heapBytes() - young.heapBytes() <= machine.heapMib() / 4L * MIB
                            && old.threads() - young.threads() <= 16 + machine.cores()
                            && old.files() - young.files() <= 64;
                }));
    }

    /** After a compaction, the reported size in use is near that of the live data, allowing for compression and overhead. */
    static void sizeInUseIsTrue(Run run) {
        Data data = run.conditions.data();
        run.compact();
        long[] revisions = run.modRevisions(run.operator);
        int[] live = IntStream.range(0, revisions.length)
                .filter(key -> revisions[key] > 0)
                .toArray();
        long bytes = run.preparedBytes
                + IntStream.of(live)
                        .mapToLong(
                                key -> 8 + data.keyPadding() + data.value(key).size())
                        .sum();
        long least = live.length + (bytes - run.preparedBytes) * data.entropyBits() / 32 + run.preparedBytes / 4;
        // The keys of the last deletion stay until a later revision is compacted.
        long most = 3 * bytes + 256L * live.length + (long) data.keys() * (64 + data.keyPadding()) + 16L * MIB;
        run.atEachMember(connection -> {
            Await.holdsWithin(Run.TIMEOUT, () -> connection.insist(SpacePromises::sizeInUse) <= most);
            long inUse = connection.insist(SpacePromises::sizeInUse);
            assertThat(inUse).as("the size in use, for %d live bytes", bytes).isBetween(least, most);
        });
    }

    private static long sizeInUse(Connection connection) {
        return connection
                .maintenance()
                .status(StatusRequest.getDefaultInstance())
                .getDbSizeInUse();
    }

    /** Writes resume once the data is deleted: by themselves with {@code --auto-reclaim}, and otherwise after the manual's steps. */
    static void writesResume(Run run) {
        run.delete(Data.WRITTEN);
        run.delete(Data.BALLAST);
        if (!run.conditions.settings().autoReclaim()) {
            run.compact();
            DefragmentRequest defragment = DefragmentRequest.getDefaultInstance();
            run.atEachMember(member ->
                    member.insist(connection -> connection.maintenance().defragment(defragment)));
            for (AlarmMember alarm : run.operator.insist(Connection::alarms)) {
                var disarm = AlarmRequest.newBuilder().setAction(AlarmRequest.AlarmAction.DEACTIVATE);
                disarm.setMemberID(alarm.getMemberID()).setAlarm(AlarmType.NOSPACE);
                run.operator.insist(connection -> connection.maintenance().alarm(disarm.build()));
            }
        }
        PutRequest put = Requests.put("resumed", "").build();
        run.atEachMember(member -> member.insist(connection -> connection.kv().put(put)));
    }

    /** With {@code --auto-reclaim}, no write is refused while the live data and the retained history take 55 % of the quota. */
    static void deletedDataMakesRoom(Run run) {
        Conditions.Settings settings = run.conditions.settings();
        int bytes = Math.max(MIB / 2, run.conditions.data().valueBytes());
        int count = settings.quotaMib() * MIB / 100 * 55 / bytes;
        for (int round = 0; round < 2 && settings.autoReclaim() && run.conditions.limit() == Limit.QUOTA; round++) {
            // The deleted data must leave the retention, and a member learns the age of a revision a little late.
            Await.pause(Duration.ofSeconds(settings.retentionSeconds() + 3L));
            for (int i = 0; i < count; i++) {
                int key = i;
                Status status = run.operator.attempt(
                        () -> run.operator.put(key, 1, Data.WRITTEN::key, number -> Data.noise(number, bytes), 0));
                assertThat(status.toString()).as("put %d of %d", i + 1, count).doesNotContain("space exceeded");
            }
            // Applications compact too, so the deletion may be all the history that there is.
            run.compact();
            run.delete(Data.WRITTEN);
        }
    }
}

package io.kvorum.benchmarks.interfaces;

import com.google.common.base.Preconditions;
import io.kvorum.benchmarks.server.MeasuredMember;
import io.kvorum.benchmarks.server.MeasuredServer;
import java.util.List;

/** Times the continuous backup's commands and the standby, which etcd lacks. */
final class ArchiveRows {
    private static final long POLL_MILLISECONDS = 20;

    private ArchiveRows() {}

    static void measure(Product kvorum, Size size, Turns turns) throws InterruptedException {
        try (Store store = new Store(kvorum.withServer(server -> server.withArguments("--archive={dir}-archive")))) {
            store.fill(Data.STORED, RecoveryRows.keys(turns.untimed(size)), 0);
            long revision = store.revision();
            String archive = Joiner.flag(store.member(), "--archive");
            // The first standby also waits until the archive is complete.
            turns.warm(RecoveryRows.API, size, List.of(kvorum), (product, timer) -> {
                try (MeasuredServer standby = product.server()
                        .withArguments("--standby-of=" + archive)
                        .create()) {
                    MeasuredMember member = standby.members().get(0);
                    timer.run("a standby catches up", () -> {
                        standby.launch();
                        Preconditions.checkState(
                                member.await(
                                        client -> client.status().getHeader().getRevision() >= revision,
                                        POLL_MILLISECONDS,
                                        Store.TIMEOUT_SECONDS),
                                "the standby has not caught up:\n%s",
                                member.log());
                    });
                    member.stop(false);
                    RecoveryRows.create(
                            store, timer, "promote", Joiner.flag(member, "--data-dir"), "--force", "--output");
                }
            });
            store.member().stop(false);
            turns.cold(RecoveryRows.UTL, size, List.of(store), (stopped, timer) -> {
                Tool utl = RecoveryRows.utl(stopped, timer);
                utl.run("archive list", archive);
                utl.run("archive log", archive, "--key=" + Data.key(Data.STORED, 0));
                utl.run("archive verify", archive);
                RecoveryRows.create(stopped, timer, "archive restore", archive, "--data-dir");
            });
        }
    }
}

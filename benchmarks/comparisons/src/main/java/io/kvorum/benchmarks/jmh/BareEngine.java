package io.kvorum.benchmarks.jmh;

import io.kvorum.benchmarks.server.StorageParts;
import io.kvorum.engine.Engine;
import io.kvorum.engine.config.Authentication;
import io.kvorum.engine.config.CompactionPace;
import io.kvorum.engine.config.EngineConfig;
import io.kvorum.engine.config.HistoryRetention;
import io.kvorum.engine.config.Limits;
import io.kvorum.engine.config.MemberIdentity;
import io.kvorum.engine.config.Reconfiguration;
import io.kvorum.engine.config.SnapshotLoading;
import io.kvorum.engine.config.Timing;
import io.kvorum.engine.config.Upkeep;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.CommittedEntry;
import io.kvorum.spi.consensus.Member;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.spi.peer.NoPeers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** An engine on storage in memory that applies what it is told on the calling thread. */
final class BareEngine {
    private static final MemberId SELF = new MemberId(1);

    final InlineRuntime runtime = new InlineRuntime(Path.of("."));
    private final Engine engine;
    final EntryBatch batch = new EntryBatch();

    BareEngine() {
        engine = new Engine(
                new EngineConfig(
                        new MemberIdentity(SELF, 1, "bare", List.of("http://localhost:2379"), "3.7.1"),
                        new Timing(
                                Duration.ofMillis(100),
                                Duration.ofSeconds(1),
                                Duration.ofMinutes(10),
                                Duration.ofMinutes(1)),
                        new Limits(1 << 20, 128, Limits.NO_QUOTA, 64 << 20),
                        new CompactionPace(1_000, Duration.ofMillis(10), HistoryRetention.ALL),
                        new Reconfiguration(true, 1),
                        Authentication.DEFAULT,
                        Upkeep.DEFAULT),
                runtime.node,
                StorageParts.open("memory", runtime.node, Engine.keyspaces()),
                SnapshotLoading.BUFFERED,
                new NoPeers());
        engine.start(new CommittedAtOnce(SELF, batch::index));
        runtime.run(engine.machine().lane(), this::lead);
    }

    private void lead() {
        engine.machine().onLeaderChanged(Optional.of(SELF), EntryBatch.TERM);
        Member self = new Member(SELF, List.of("http://localhost:2380"), false);
        engine.machine()
                .apply(List.of(new CommittedEntry.MembershipChanged(
                        batch.skip(), EntryBatch.TERM, new Membership(List.of(self), List.of()), Bytes.EMPTY)));
        engine.machine().onLeading(EntryBatch.TERM);
    }

    /** Applies what was added, and lets everything run that follows from it. */
    void apply() {
        runtime.run(engine.machine().lane(), () -> engine.machine().apply(batch.entries()));
        batch.clear();
    }

    <S> S service(Class<S> type) {
        return engine.services().find(type).orElseThrow();
    }
}

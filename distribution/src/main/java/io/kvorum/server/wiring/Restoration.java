package io.kvorum.server.wiring;

import com.google.inject.AbstractModule;
import com.google.inject.Guice;
import com.google.inject.Injector;
import com.google.inject.Provides;
import com.google.inject.ProvisionException;
import com.google.inject.Singleton;
import com.google.inject.Stage;
import io.kvorum.engine.Engine;
import io.kvorum.server.bootstrap.Birth;
import io.kvorum.server.bootstrap.DirectorySettings;
import io.kvorum.server.bootstrap.SystemNameService;
import io.kvorum.server.config.Configuration;
import io.kvorum.server.config.setting.PartSettings;
import io.kvorum.server.directory.CleanStop;
import io.kvorum.server.directory.DataDirectory;
import io.kvorum.server.directory.NodeIdentity;
import io.kvorum.server.directory.UnfinishedMember;
import io.kvorum.server.member.Contexts;
import io.kvorum.server.offline.EndedEarlyException;
import io.kvorum.server.offline.MemberFiles.FirstState;
import io.kvorum.server.offline.MemberFiles.KeptMember;
import io.kvorum.server.runtime.OpenResources;
import io.kvorum.server.runtime.ThreadedNodeRuntime;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.consensus.Bootstrap;
import io.kvorum.spi.consensus.Consensus;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.spi.storage.LoadedRows;
import io.kvorum.spi.storage.SortedRows;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.StorageDecorator;
import io.kvorum.spi.storage.StorageException;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.spi.volume.VolumeFullException;
import io.kvorum.state.OfflineStorage;
import io.kvorum.state.ReplicatedState;
import io.kvorum.state.mvcc.CheckpointFiles;
import io.kvorum.state.mvcc.OfflineCheckpoint;
import io.kvorum.state.origin.RestoredOrigin;
import io.kvorum.state.schema.EngineRows;
import io.kvorum.state.schema.FilteredRows;
import io.kvorum.state.schema.MarkedStorage;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Makes the data directory of a member that founds a new cluster with a state from elsewhere, such as a snapshot. The member lives for a
 * moment, without ports, until its log holds what a later start needs.
 */
public final class Restoration {
    private static final Duration LOG_LIMIT = Duration.ofMinutes(1);
    private static final Duration TROUBLE_LIMIT = Duration.ofSeconds(5);
    private static final Duration LOOK_INTERVAL = Duration.ofMillis(20);

    private final Configuration configuration;
    private final FirstState state;

    /** @param configuration of the member; without a transport to others */
    public Restoration(Configuration configuration, FirstState state) {
        this.configuration = configuration.withRequiredDecoratorsOnly();
        this.state = state;
    }

    /**
     * Restores. Blocks. What was written is taken away if that fails, or if the process is asked to end meanwhile.
     *
     * @return who the member is
     * @throws EndedEarlyException if the process was asked to end
     * @throws ComponentException with a sentence if it is not possible
     */
    public NodeIdentity run() {
        Optional<Path> log = new DirectorySettings(configuration).walDirectory();
        try (UnfinishedMember member = new UnfinishedMember(Path.of(configuration.dataDirectory()), log)) {
            NodeIdentity identity = run(member, true);
            member.finish();
            return identity;
        }
    }

    /** Fills the storage, and then deletes the directory. */
    void rehearse() {
        try (UnfinishedMember member = new UnfinishedMember(Path.of(configuration.dataDirectory()), Optional.empty())) {
            run(member, false);
        }
    }

    private NodeIdentity run(UnfinishedMember member, boolean keep) {
        try (OpenResources resources = new OpenResources()) {
            // Nothing is made before it is asked for: the engine reads its state when it is made, and that is to be
            // there.
            Injector injector = Guice.createInjector(
                    Stage.DEVELOPMENT,
                    new BaseModule(configuration, resources),
                    MemberModule.byReflection(new MemberModule(configuration, resources)),
                    MemberModule.byReflection(new RestoringModule(state, member)));
            Founder founder = injector.getInstance(Founder.class);
            OfflineStorage storage = injector.getInstance(OfflineStorage.class);
            fill(storage, founder.members(), member);
            if (!keep) {
                storage.close();
                return founder.birth().identity();
            }
            Birth birth = injector.getInstance(Birth.class);
            DataDirectory directory = injector.getInstance(DataDirectory.class);
            CleanStop.record(directory); // The storage is complete, although this member never becomes ready.
            injector.getInstance(Engine.class).postponeEra();
            ConsensusStartup.run(injector);
            awaitLog(
                    directory,
                    injector.getInstance(ThreadedNodeRuntime.class),
                    injector.getInstance(Consensus.class),
                    member);
            directory.noteWalDirectory();
            directory.endRestoration();
            return birth.identity();
        } catch (ProvisionException | StorageException failure) {
            requireWanted(member);
            if (isFullDisk(failure)) {
                throw new ComponentException(
                        "no space left on the disk of " + configuration.dataDirectory()
                                + "; the partial output was removed",
                        failure);
            }
            throw Contexts.asComponentException("cannot create the member", failure, configuration);
        }
    }

    private static boolean isFullDisk(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (VolumeFullException.isReportedBy(cause)) {
                return true;
            }
        }
        return false;
    }

    private static void requireWanted(UnfinishedMember member) {
        if (member.isUnwanted()) {
            throw new EndedEarlyException("interrupted; the partial output was removed");
        }
    }

    /** Rows that end with an exception when nobody wants them any more. */
    private static SortedRows whileWanted(SortedRows rows, UnfinishedMember member) {
        return FilteredRows.observed(rows, row -> requireWanted(member));
    }

    /** Lets Ctrl-C stop a long load or replay. A second thread reads the rows of a load, and so also indexes them. */
    private static final class InterruptibleStorage extends StorageDecorator {
        private final UnfinishedMember member;

        InterruptibleStorage(StorageBackend storage, UnfinishedMember member) {
            super(storage);
            this.member = member;
        }

        @Override
        public void apply(WriteBatch batch) {
            requireWanted(member);
            super.apply(batch);
        }

        @Override
        public LoadedRows load(SortedRows rows) {
            try (ReadAheadRows ahead = new ReadAheadRows(rows)) {
                return super.load(whileWanted(ahead, member));
            }
        }

        @Override
        public void replaceAll(SortedRows rows) {
            try (ReadAheadRows ahead = new ReadAheadRows(rows)) {
                super.replaceAll(whileWanted(ahead, member));
            }
        }
    }

    /** The new member, before its state has an origin. */
    private record Founder(Birth birth) {
        Membership members() {
            return ((Bootstrap.New) birth.bootstrap()).membership();
        }
    }

    /** What a member has that lives for a moment, besides what every one has. */
    private static final class RestoringModule extends AbstractModule {
        private final FirstState state;
        private final UnfinishedMember member;

        RestoringModule(FirstState state, UnfinishedMember member) {
            this.state = state;
            this.member = member;
        }

        @Override
        protected void configure() {
            bind(Authenticators.class).toInstance(new Authenticators(Map.of()));
            bind(MemberExporters.class).toInstance(MemberExporters.NONE);
        }

        @Provides
        @Singleton
        ThreadedNodeRuntime runtime(Configuration configuration, OpenResources resources) {
            return resources.opened("runtime", new ThreadedNodeRuntime(Path.of(configuration.dataDirectory()), 1));
        }

        @Provides
        @Singleton
        DataDirectory directory(Configuration configuration, OpenResources resources) {
            return resources.opened("data directory", new DirectorySettings(configuration).open(false));
        }

        @Provides
        @Singleton
        Founder founder(Configuration configuration, DataDirectory directory) {
            Optional<KeptMember> kept = state.kept();
            if (kept.isPresent()) {
                KeptMember same = kept.get();
                return new Founder(
                        Birth.ofKept(configuration, directory, same.clusterId(), same.memberId(), same.members()));
            }
            return new Founder(Birth.ofRestored(configuration, directory, new SystemNameService()));
        }

        @Provides
        @Singleton
        OfflineStorage offlineStorage(StorageBackend storage) {
            return new OfflineStorage(new InterruptibleStorage(storage, member));
        }

        /** Requested once the storage is filled. Consensus must found the cluster with the membership that holds the origin. */
        @Provides
        @Singleton
        Birth birth(
                Founder founder,
                OfflineStorage storage,
                Optional<CheckpointFiles> checkpoints,
                Configuration configuration) {
            ReplicatedState restored = storage.openLastState();
            Membership founders = RestoredOrigin.record(restored, founder.members());
            storage.flush().toCompletableFuture().join();
            checkpoints.ifPresent(files -> OfflineCheckpoint.writeIfDue(
                    restored.keys(),
                    storage,
                    restored.leases().unordered(),
                    files,
                    configuration.get(PartSettings.INDEX_CHECKPOINT_BYTES)));
            return new Birth(founder.birth().identity(), new Bootstrap.New(founders));
        }
    }

    private void fill(OfflineStorage storage, Membership founders, UnfinishedMember member) {
        try {
            if (!storage.limits().durable()) {
                throw new ComponentException("the storage is not durable; choose another one with --storage");
            }
            new MarkedStorage(storage, EngineRows.ALL).replaceAll(state.rows(founders));
            state.complete(storage, founders);
            requireWanted(member);
            storage.flush().toCompletableFuture().join();
        } catch (RuntimeException failure) {
            storage.close();
            throw failure;
        }
    }

    /** The log is told of the state by its first sync, which the directory notes. */
    private static void awaitLog(
            DataDirectory directory, ThreadedNodeRuntime runtime, Consensus consensus, UnfinishedMember member) {
        long begin = System.nanoTime();
        long lastWell = begin;
        while (!directory.identity().orElseThrow().started()) {
            requireWanted(member);
            long now = System.nanoTime();
            // A member that serves waits for space as long as it takes. Here somebody waits for an answer.
            List<String> troubles = consensus.troubles();
            lastWell = troubles.isEmpty() ? now : lastWell;
            if (runtime.halted().toCompletableFuture().isDone()
                    || now - begin > LOG_LIMIT.toNanos()
                    || now - lastWell > TROUBLE_LIMIT.toNanos()) {
                throw new ComponentException("the new member could not write its log"
                        + (troubles.isEmpty() ? "" : ": " + String.join(", ", troubles))
                        + "; the partial output was removed");
            }
            try {
                Thread.sleep(LOOK_INTERVAL.toMillis());
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                throw new ComponentException("interrupted while writing the log", interrupted);
            }
        }
    }
}

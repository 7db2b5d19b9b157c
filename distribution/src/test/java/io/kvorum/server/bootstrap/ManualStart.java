package io.kvorum.server.bootstrap;

import io.kvorum.engine.lifecycle.LifeCycle;
import io.kvorum.engine.lifecycle.MemberRunner;
import io.kvorum.engine.lifecycle.Stop;
import io.kvorum.server.config.Configuration;
import io.kvorum.server.config.setting.MemberSettings;
import io.kvorum.server.directory.DataDirectory;
import io.kvorum.server.directory.LocalDirectory;
import io.kvorum.server.directory.PluginNames;
import io.kvorum.server.peers.PeerAdmission;
import io.kvorum.spi.consensus.Bootstrap;
import io.kvorum.spi.volume.Volume;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Runs the life cycle of a process without {@code --join} and {@code --auto-rejoin}, up to the start of its member. */
final class ManualStart implements MemberRunner, LocalDirectory.Source {
    private final Configuration configuration;
    private final DataDirectory directory;
    private Optional<Birth> started = Optional.empty();

    private ManualStart(Configuration configuration, DataDirectory directory) {
        this.configuration = configuration;
        this.directory = directory;
    }

    static Birth in(Path path, Configuration configuration, NameService names, ClusterInquiry inquiry) {
        try (DataDirectory directory =
                DataDirectory.open(Volume.local(), InstantSource.system(), path, Optional.empty(), false)) {
            return in(directory, configuration, names, inquiry);
        }
    }

    static Birth in(DataDirectory directory, Configuration configuration, NameService names, ClusterInquiry inquiry) {
        ManualStart start = new ManualStart(configuration, directory);
        LifeCycle lifeCycle = new LifeCycle(
                configuration.get(MemberSettings.FORCE_NEW_CLUSTER) ? LifeCycle.Mode.FORCE_NEW : LifeCycle.Mode.MANUAL,
                new LocalDirectory(start, false),
                new FirstStart(configuration, names, () -> inquiry),
                new PeerAdmission(configuration, names, () -> {}),
                start,
                Runnable::run);
        Stop end = lifeCycle.start().toCompletableFuture().join();
        return start.started.orElseThrow(end::failure);
    }

    @Override
    public DataDirectory open(boolean damaged) {
        return directory;
    }

    @Override
    public PluginNames plugins() {
        return new DirectorySettings(configuration).plugins();
    }

    @Override
    public void prepare() {}

    @Override
    public CompletionStage<Stop> run(Bootstrap bootstrap) {
        started = Optional.of(new Birth(directory.identity().orElseThrow(), bootstrap));
        return CompletableFuture.completedFuture(Stop.removed());
    }
}

package io.kvorum.simulation.node;

import io.kvorum.spi.MemberId;
import io.kvorum.spi.ServiceLookup;
import io.kvorum.spi.export.ExporterContext;
import io.kvorum.spi.keys.KeyReader;
import io.kvorum.spi.runtime.NodeRuntime;
import java.nio.file.Path;
import java.util.Optional;

/** The context of a simulated member's exporters, which come from the class path. */
record NodeExporterContext(NodeRuntime runtime, long clusterId, MemberId memberId, KeyReader keys)
        implements ExporterContext {
    @Override
    public ServiceLookup services() {
        return ServiceLookup.ofClassPath();
    }

    @Override
    public Optional<Path> pluginDirectory() {
        return Optional.empty();
    }
}

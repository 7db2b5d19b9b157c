package io.kvorum.archive;

import io.kvorum.archive.standby.StandbyFactory;
import io.kvorum.spi.KvorumPlugin;
import io.kvorum.spi.SpiVersion;
import io.kvorum.spi.consensus.ConsensusFactory;
import io.kvorum.spi.export.ExporterFactory;
import java.util.List;

/** Provides the exporter named {@code archive}, and the standby that follows an archive. */
public final class ArchivePlugin implements KvorumPlugin {
    @Override
    public String name() {
        return "archive";
    }

    @Override
    public int spiVersion() {
        return SpiVersion.CURRENT;
    }

    @Override
    public List<ConsensusFactory> consensusFactories() {
        return List.of(new StandbyFactory());
    }

    @Override
    public List<ExporterFactory> exporterFactories() {
        return List.of(new ArchiveExporterFactory());
    }
}

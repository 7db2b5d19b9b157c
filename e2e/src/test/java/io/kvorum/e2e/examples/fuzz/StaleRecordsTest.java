package io.kvorum.e2e.examples.fuzz;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.examples.singlefile.SingleFilePlugin;
import io.kvorum.spi.KvorumPlugin;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.wal.WalFactory;
import io.kvorum.tck.sim.disk.PowerFailures;
import io.kvorum.tck.wal.LogWorkload;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The power failures find a log that does not cut off its torn tail, whichever seed they begin with. */
@Tag("slow")
final class StaleRecordsTest {
    @Test
    void everySearchSeesALostRecordComeBack(@TempDir Path classes) throws Exception {
        WalFactory factory = VolumeBugs.STALE_RECORDS
                .mutant()
                .load(classes)
                .loadClass(SingleFilePlugin.class.getName())
                .asSubclass(KvorumPlugin.class)
                .getConstructor()
                .newInstance()
                .walFactories()
                .get(0);
        Config config = Config.defaults(factory.configKeys());

        Properties original = (Properties) System.getProperties().clone();
        try {
            System.setProperty("kvorum.pageloss.images", "600"); // As in a full search.
            for (String firstSeed : List.of("1000", "2000", "57564467")) {
                System.setProperty("kvorum.pageloss.seed", firstSeed);
                assertThatThrownBy(() -> PowerFailures.check(
                                seed -> new LogWorkload(seed, 60_000, context -> factory.create(config, context))))
                        .hasMessageContaining("WAL-4 does not hold");
            }
        } finally {
            System.setProperties(original);
        }
    }
}

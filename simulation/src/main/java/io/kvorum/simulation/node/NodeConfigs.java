package io.kvorum.simulation.node;

import io.kvorum.engine.config.Authentication;
import io.kvorum.engine.config.CompactionPace;
import io.kvorum.engine.config.EngineConfig;
import io.kvorum.engine.config.HistoryRetention;
import io.kvorum.engine.config.Limits;
import io.kvorum.engine.config.MemberIdentity;
import io.kvorum.engine.config.Reconfiguration;
import io.kvorum.engine.config.Timing;
import io.kvorum.engine.config.Upkeep;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.config.ConfigKey;
import io.kvorum.spi.consensus.ConsensusFactory;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** The settings of a simulated member's engine and consensus. */
final class NodeConfigs {
    static final int REQUEST_BYTES_MAX = 64 * 1024;

    private static final Authentication AUTHENTICATION =
            new Authentication(new QuickHash(), 4, Authentication.DEFAULT.tokens(), false);

    private NodeConfigs() {}

    static EngineConfig engine(
            MemberIdentity member,
            Limits limits,
            Optional<Duration> reclaimRetention,
            Reconfiguration reconfiguration,
            Upkeep upkeep) {
        return new EngineConfig(
                member,
                new Timing(
                        Duration.ofMillis(100),
                        Duration.ofSeconds(1),
                        Duration.ofMinutes(10),
                        Duration.ofSeconds(1),
                        Duration.ofMinutes(1)),
                limits,
                new CompactionPace(50, Duration.ofMillis(10), HistoryRetention.ALL, reclaimRetention),
                reconfiguration,
                AUTHENTICATION,
                upkeep);
    }

    /** Ignores the settings that the factory does not know. */
    static Config consensus(ConsensusFactory factory, Map<String, String> settings) {
        Config.Builder config = Config.builder(factory.configKeys());
        for (ConfigKey<?> key : factory.configKeys()) {
            String text = settings.get(key.name());
            if (text != null) {
                config.parse(key, text);
            }
        }
        return config.build();
    }

    static Limits limits(long quotaBytes, long memoryBytes) {
        return new Limits(
                REQUEST_BYTES_MAX, 128, quotaBytes, 0, memoryBytes, Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE);
    }
}

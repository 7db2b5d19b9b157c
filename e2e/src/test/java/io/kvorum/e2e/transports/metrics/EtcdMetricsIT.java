package io.kvorum.e2e.transports.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.e2e.fixtures.EmbeddedServers;
import io.kvorum.e2e.fixtures.RealEtcd;
import io.kvorum.e2e.transports.metrics.MetricsReading.Family;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.assertj.core.api.SoftAssertions;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Whatever has a name of etcd's has its meaning: after the same requests each series of an etcd 3.7 is here, with the same type,
 * labels, buckets and value, but for what {@link Relations} names.
 *
 * <p>What etcd says is recorded in {@value #RECORDING}. With {@code -Dkvorum.etcd37=PROGRAM} a real one is asked instead, and
 * with {@code -Dkvorum.golden.rewrite=true} what it says is recorded.
 */
public class EtcdMetricsIT {
    private static final String RECORDING = "src/test/resources/etcd-3.7-metrics.txt";

    @TempDir
    Path directory;

    @Test
    void eachSeriesOfEtcdHasItsMeaning() throws IOException {
        MetricsReading expected = etcd();
        MetricsReading actual;
        try (EmbeddedServers servers = new EmbeddedServers()) {
            actual = MeasuredConversation.with(servers.durable(directory.resolve("kvorum"), "metrics", "extensive")
                    .clientEndpoint());
        }
        SoftAssertions all = new SoftAssertions();
        expected.families()
                .forEach((name, family) ->
                        compare(all, name, family, actual.families().get(name)));
        all.assertAll();
    }

    private static void compare(SoftAssertions all, String name, Family expected, @Nullable Family actual) {
        if (Relations.isAbsent(name)) {
            all.assertThat(actual).as(name).isNull();
            return;
        }
        all.assertThat(actual).as(name + " is missing").isNotNull();
        if (actual == null) {
            return;
        }
        all.assertThat(actual.type()).as("type of " + name).isEqualTo(expected.type());
        all.assertThat(actual.bounds()).as("buckets of " + name).isEqualTo(expected.bounds());
        if (!Relations.hasOwnValue(name)) {
            all.assertThat(actual.values()).as(name).isEqualTo(Relations.expected(name, expected.values()));
        } else if (!expected.values().isEmpty() && !actual.values().isEmpty()) {
            all.assertThat(actual.labelNames()).as("labels of " + name).isEqualTo(expected.labelNames());
        }
    }

    private MetricsReading etcd() throws IOException {
        String program = System.getProperty("kvorum.etcd37");
        Path recording = Path.of(RECORDING);
        if (program == null) {
            return MetricsReading.ofRecording(Files.readString(recording));
        }
        Path home = Files.createDirectory(directory.resolve("etcd"));
        MetricsReading said;
        try (RealEtcd etcd = RealEtcd.start(Path.of(program), home, "--metrics=extensive")) {
            said = MeasuredConversation.with(etcd.endpoint()).without("go_");
        }
        assertThat(said.families()).containsKey("etcd_server_request_duration_seconds");
        if (Boolean.getBoolean("kvorum.golden.rewrite")) {
            Files.writeString(recording, said.recorded());
        }
        return said;
    }
}

package io.kvorum.e2e.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.e2e.fixtures.EmbeddedServers;
import io.kvorum.e2e.fixtures.Http;
import io.kvorum.e2e.fixtures.Page;
import java.nio.file.Path;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Alert rules, dashboard and page ask for series that a member has: a wrong name would stay silent for ever. */
final class MonitoringTest {
    private static final Pattern USED = Pattern.compile("\\b(?:kvorum|etcd|grpc_server|jvm|process)_\\w+");
    private static final Pattern EXPOSED = Pattern.compile("^\\w+", Pattern.MULTILINE);

    /** A member without certificates has none. */
    private static final String OF_TLS = "kvorum_tls_certificate_expiry_seconds";

    @TempDir
    Path directory;

    @Test
    void everySeriesInAlertsDashboardAndPageIsExposed() {
        Set<String> exposed;
        try (EmbeddedServers servers = new EmbeddedServers()) {
            String endpoint = servers.durable(
                            directory.resolve("data"),
                            "archive",
                            directory.resolve("archive").toString(),
                            "auto-reclaim",
                            "true",
                            "rate-limits",
                            "writes=100/s")
                    .clientEndpoint();
            exposed = names(EXPOSED, Http.get(endpoint + "/metrics").body());
            // People call a histogram by its name, programs by that of its series.
            exposed.addAll(exposed.stream()
                    .map(name -> name.replaceFirst("_bucket$", ""))
                    .toList());
            exposed.add(OF_TLS);
        }
        for (String file : new String[] {"alerts.yml", "dashboard.json", "README.md"}) {
            assertThat(names(USED, Page.of("docs/monitoring/" + file).text()))
                    .as(file)
                    .isNotEmpty()
                    .isSubsetOf(exposed);
        }
    }

    private static Set<String> names(Pattern name, String text) {
        return name.matcher(text).results().map(MatchResult::group).collect(Collectors.toSet());
    }
}

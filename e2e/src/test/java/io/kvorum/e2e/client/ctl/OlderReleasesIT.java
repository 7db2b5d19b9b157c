package io.kvorum.e2e.client.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.api.etcdserverpb.AlarmRequest;
import io.kvorum.api.etcdserverpb.AlarmRequest.AlarmAction;
import io.kvorum.api.etcdserverpb.AlarmType;
import io.kvorum.client.EtcdClient;
import io.kvorum.server.Kvorum;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What etcdctl printed otherwise before 3.7, as it is today. */
final class OlderReleasesIT {
    private static Kvorum server;

    @TempDir
    Path directory;

    @BeforeAll
    static void start() {
        server = Kvorum.embedded()
                .inMemory()
                .port(0)
                .setting("peer-transport", "none")
                .start();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private Pipeline.Result etcdctl(String line, String input) {
        Map<String, String> environment = new HashMap<>(System.getenv());
        environment.keySet().removeIf(name -> name.startsWith("ETCDCTL_"));
        environment.put("ETCDCTL_ENDPOINTS", server.clientEndpoint());
        environment.put("ETCDCTL_COMMAND_TIMEOUT", "60s");
        return Pipeline.run("etcdctl " + line, input, environment, directory, 90);
    }

    private Pipeline.Result etcdctl(String line) {
        return etcdctl(line, "");
    }

    @Test
    void t406_t412_tablesHaveDrawnLinesAndStatusHas16Columns() {
        String[] lines = etcdctl("endpoint status -w table").out().split("\n");
        assertThat(lines[0]).matches("┌(─+┬){15}─+┐");
        assertThat(etcdctl("endpoint status").out().split(",")).hasSize(16);
    }

    @Test
    void t407_t408_t415_anAlarmMakesAServerUnhealthy() {
        assertThat(etcdctl("endpoint health"))
                .returns(0, Pipeline.Result::status)
                .returns("", Pipeline.Result::error)
                .extracting(Pipeline.Result::out)
                .asString()
                .contains("is healthy: ");
        try (EtcdClient client = EtcdClient.of(server.clientEndpoint().replace("http://", ""))) {
            client.maintenance()
                    .alarm(AlarmRequest.newBuilder()
                            .setAction(AlarmAction.ACTIVATE)
                            .setAlarm(AlarmType.NOSPACE)
                            .build());
        }
        assertThat(etcdctl("alarm list -w json").out()).startsWith("{\"header\":{\"cluster_id\":");
        assertThat(etcdctl("endpoint health"))
                .returns(1, Pipeline.Result::status)
                .extracting(Pipeline.Result::error)
                .asString()
                .contains("is unhealthy: ", "NOSPACE");
        assertThat(etcdctl("alarm disarm").status()).isZero();
    }

    @Test
    void t409_lockEndsLikeItsCommand() {
        assertThat(etcdctl("lock door -- false").status()).isEqualTo(1);
        assertThat(etcdctl("lock door -- bash -c \"exit 7\"").status()).isEqualTo(7);
    }

    @Test
    void t410_t411_transactionsTakeBothQuotesAndNameAnswersInOneStyle() {
        String transaction = "\nput 'a key' \"a value\"\n\n\n";
        assertThat(etcdctl("txn -w json", transaction).out()).contains("{\"Response\":{\"response_put\":{");
        assertThat(etcdctl("get \"a key\"").out()).isEqualTo("a key\na value\n");
    }
}

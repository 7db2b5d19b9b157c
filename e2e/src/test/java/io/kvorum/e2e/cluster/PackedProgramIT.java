package io.kvorum.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.client.EtcdClient;
import io.kvorum.e2e.fixtures.PackagedServer;
import io.kvorum.testing.TestMember;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Clusters of module {@code testing} whose members run the program of an unpacked archive. The gate covers that through {@code Clusters}. */
@Tag("deep")
final class PackedProgramIT {
    @Test
    void itsProcessesCanBeToldApartAndStartedAgain() {
        PackagedServer.require();
        try (io.kvorum.testing.TestCluster cluster = io.kvorum.testing.TestCluster.of(3)
                        .program(PackagedServer.HOME.resolve("bin/kvorum"))
                        .start();
                EtcdClient client = EtcdClient.of(cluster.endpoints().split(","))) {
            TestMember former = cluster.leader();
            former.isolate();
            assertThat(cluster.leader()).isNotSameAs(former);
            client.at(cluster.leader().endpoint()).put("k", "v");

            cluster.heal();
            former.stop();
            assertThat(former.log()).contains("closed the member");
            former.start();
            assertThat(client.at(former.endpoint()).get("k")).contains("v");
        }
    }
}

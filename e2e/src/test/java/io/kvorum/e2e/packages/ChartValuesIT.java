package io.kvorum.e2e.packages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.e2e.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which values the chart accepts, and what it renders for them. */
final class ChartValuesIT {
    @TempDir
    Path directory;

    @BeforeEach
    void requireHelm() {
        Programs.require("helm");
    }

    @Test
    void clientCertificatesWithoutASecretAreRejected() {
        assertThatThrownBy(() -> Chart.render(directory, "tls.clientCertificates=true"))
                .hasMessageContaining("tls.clientCertificates requires tls.secret");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"replicas=three", "initialClusterState=old", "arguments=--name=x", "restore.volume=backups"})
    void theSchemaRejectsValuesThatCannotWork(String value) {
        assertThatThrownBy(() -> Chart.render(directory, value)).hasMessageContaining("schema");
    }

    @Test
    void looselyTypedAndUnknownValuesAreAccepted() throws IOException {
        Path values = Files.writeString(directory.resolve("values.yaml"), """
                global: {registry: example.com}
                enabled: true
                replicas: "5"
                image: {tag: 1.2, pullSecrets: null, digest: unused}
                arguments: ""
                javaOptions: null
                resources: {limits: {cpu: 2}}
                storage: {size: 1000000, className: null}
                tls: {secret: false, clientCertificates: "false", peerSecret: null}
                restore: {volume: "", file: 20260101}
                monitoring: {serviceMonitor: "true", labels: null}
                nodeSelector: null
                tolerations: ""
                """);
        Tree set = Tree.read(Chart.template(directory, List.of("--values=" + values)), "StatefulSet");
        assertThat(set.text("spec", "replicas")).isEqualTo("5");
        assertThat(Chart.render(directory, "replicas=0")).content().contains("replicas: 0");
    }

    @Test
    void aMemberThatJoinsDoesNotRestore() throws IOException {
        Path objects = Chart.render(directory, "restore.volume.emptyDir.medium=Memory", "initialClusterState=existing");
        assertThat(objects).content().doesNotContain("initContainers").doesNotContain("name: restore");
    }

    @Test
    void peersMustPresentTheCertificateOfAMemberUnlessTheOperatorHasARule() throws IOException {
        assertThat(Chart.render(directory, "tls.peerSecret=peer"))
                .content()
                .contains("--peer-cert-allowed-hostname=kvorum-0.kvorum-members.default.svc");
        // The server rejects both flags together.
        assertThat(Chart.render(directory, "tls.peerSecret=peer", "arguments={--peer-cert-allowed-cn=member}"))
                .content()
                .doesNotContain("--peer-cert-allowed-hostname");
    }
}

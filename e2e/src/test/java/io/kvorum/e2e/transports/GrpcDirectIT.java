package io.kvorum.e2e.transports;

import io.kvorum.e2e.client.EveryCallTest;
import io.kvorum.e2e.essential.EtcdctlTranscriptsIT;
import io.kvorum.e2e.fixtures.KubernetesContract;
import io.kvorum.e2e.fixtures.Variant;
import io.kvorum.e2e.memory.ClientMemoryIT;
import io.kvorum.e2e.memory.SmallMemoryIT;
import io.kvorum.e2e.transports.metrics.EtcdMetricsIT;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** The suites that every gRPC transport must pass. */
@Variant("kvorum.testing.client-transports=grpc-direct,http")
final class GrpcDirectIT {
    @Nested
    final class Jetcd extends JetcdIT {}

    @Nested
    @Tag("deep")
    final class GoClient extends GoClientIT {}

    @Nested
    @Tag("deep")
    final class Kubernetes extends KubernetesContract {}

    @Nested
    @Tag("deep")
    final class EveryCall extends EveryCallTest {}

    @Nested
    @Tag("deep")
    final class Http extends HttpIT {}

    @Nested
    @Tag("deep")
    final class Tls extends TlsIT {}

    @Nested
    @Tag("deep")
    final class OddRequests extends OddRequestsIT {}

    @Nested
    @Tag("deep")
    final class SmallMemory extends SmallMemoryIT {}

    @Nested
    @Tag("deep")
    final class EtcdMetrics extends EtcdMetricsIT {}

    @Nested
    @Tag("deep")
    final class EtcdctlTranscripts extends EtcdctlTranscriptsIT {}

    @Nested
    @Tag("deep")
    final class ClientMemory extends ClientMemoryIT {}

    @Nested
    @Tag("deep")
    final class Http2Floods extends Http2FloodsIT {}
}

package io.kvorum.e2e.alternative;

import io.kvorum.e2e.EtcdctlTranscriptsIT;
import io.kvorum.e2e.GoClientIT;
import io.kvorum.e2e.HttpIT;
import io.kvorum.e2e.JetcdIT;
import io.kvorum.e2e.KubernetesContract;
import io.kvorum.e2e.OddRequestsIT;
import io.kvorum.e2e.SmallMemoryIT;
import io.kvorum.e2e.TlsIT;
import io.kvorum.e2e.attack.ClientMemoryIT;
import io.kvorum.e2e.attack.Http2FloodsIT;
import io.kvorum.e2e.client.EveryCallTest;
import io.kvorum.e2e.metrics.EtcdMetricsIT;
import org.junit.jupiter.api.Nested;

/** The suites that every gRPC transport must pass. */
@Variant("kvorum.testing.client-transports=grpc-direct,http")
final class GrpcDirectIT {
    @Nested
    final class Jetcd extends JetcdIT {}

    @Nested
    final class GoClient extends GoClientIT {}

    @Nested
    final class Kubernetes extends KubernetesContract {}

    @Nested
    final class EveryCall extends EveryCallTest {}

    @Nested
    final class Http extends HttpIT {}

    @Nested
    final class Tls extends TlsIT {}

    @Nested
    final class OddRequests extends OddRequestsIT {}

    @Nested
    final class SmallMemory extends SmallMemoryIT {}

    @Nested
    final class EtcdMetrics extends EtcdMetricsIT {}

    @Nested
    final class EtcdctlTranscripts extends EtcdctlTranscriptsIT {}

    @Nested
    final class ClientMemory extends ClientMemoryIT {}

    @Nested
    final class Http2Floods extends Http2FloodsIT {}
}

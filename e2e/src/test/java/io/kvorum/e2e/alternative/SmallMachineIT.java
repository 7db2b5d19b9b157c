package io.kvorum.e2e.alternative;

import io.kvorum.e2e.JetcdIT;
import io.kvorum.e2e.KillIT;
import io.kvorum.e2e.TlsIT;
import io.kvorum.e2e.cluster.DiskTroubleIT;
import io.kvorum.e2e.cluster.FailuresIT;
import io.kvorum.e2e.cluster.SlowSyncsIT;
import io.kvorum.server.process.MachineKindIT;
import org.junit.jupiter.api.Nested;

/** Clients, TLS and faults with the shared thread layout, and without native networking. */
@Variant({"kvorum.testing.machine=small", "kvorum.failures.long=false"})
final class SmallMachineIT {
    @Nested
    final class MachineKind extends MachineKindIT {}

    @Nested
    final class Jetcd extends JetcdIT {}

    @Nested
    final class Tls extends TlsIT {}

    @Nested
    final class Kill extends KillIT {}

    @Nested
    final class Failures extends FailuresIT {}

    @Nested
    final class SlowSyncs extends SlowSyncsIT {}

    @Nested
    final class DiskTrouble extends DiskTroubleIT {}
}

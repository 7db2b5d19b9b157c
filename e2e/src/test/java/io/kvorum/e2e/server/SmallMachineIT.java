package io.kvorum.e2e.server;

import io.kvorum.e2e.cluster.FailuresIT;
import io.kvorum.e2e.cluster.FullDiskClusterIT;
import io.kvorum.e2e.cluster.SlowSyncsIT;
import io.kvorum.e2e.essential.DiskTroubleIT;
import io.kvorum.e2e.essential.KillIT;
import io.kvorum.e2e.fixtures.Variant;
import io.kvorum.e2e.transports.JetcdIT;
import io.kvorum.e2e.transports.TlsIT;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** Clients, TLS and faults with the shared thread layout, and without native networking. */
@Variant({"kvorum.testing.machine=small", "kvorum.failures.long=false"})
final class SmallMachineIT {
    @Nested
    final class MachineKind extends MachineKindIT {}

    @Nested
    @Tag("deep")
    final class Jetcd extends JetcdIT {}

    @Nested
    @Tag("deep")
    final class Tls extends TlsIT {}

    @Nested
    @Tag("deep")
    final class Kill extends KillIT {}

    @Nested
    @Tag("deep")
    final class FullDisk extends FullDiskClusterIT {}

    @Nested
    @Tag("deep")
    final class Failures extends FailuresIT {}

    @Nested
    @Tag("deep")
    final class SlowSyncs extends SlowSyncsIT {}

    @Nested
    @Tag("deep")
    final class DiskTrouble extends DiskTroubleIT {}
}

package io.kvorum.e2e.alternative;

import io.kvorum.e2e.BackupIT;
import io.kvorum.e2e.GoClientIT;
import io.kvorum.e2e.JetcdIT;
import io.kvorum.e2e.KillIT;
import io.kvorum.e2e.KubernetesContract;
import io.kvorum.e2e.cluster.ClusterTranscriptsIT;
import io.kvorum.e2e.cluster.FailuresIT;
import io.kvorum.e2e.cluster.LargeRequestIT;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** The suites that every storage, log and consensus must pass. */
abstract class EngineSuites {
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
    final class Backup extends BackupIT {}

    @Nested
    final class Kill extends KillIT {}

    @Nested
    @Tag("deep")
    final class Failures extends FailuresIT {}

    @Nested
    @Tag("deep")
    final class LargeRequest extends LargeRequestIT {}

    @Nested
    @Tag("deep")
    final class ClusterTranscripts extends ClusterTranscriptsIT {}
}

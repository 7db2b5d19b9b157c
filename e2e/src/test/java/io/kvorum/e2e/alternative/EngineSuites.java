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

/** The suites that every storage, log and consensus must pass. */
abstract class EngineSuites {
    @Nested
    final class Jetcd extends JetcdIT {}

    @Nested
    final class GoClient extends GoClientIT {}

    @Nested
    final class Kubernetes extends KubernetesContract {}

    @Nested
    final class Backup extends BackupIT {}

    @Nested
    final class Kill extends KillIT {}

    @Nested
    final class Failures extends FailuresIT {}

    @Nested
    final class LargeRequest extends LargeRequestIT {}

    @Nested
    final class ClusterTranscripts extends ClusterTranscriptsIT {}
}

package io.kvorum.server.peers;

import io.kvorum.engine.cluster.MembersProtocol;
import io.kvorum.engine.join.Applicant;
import io.kvorum.engine.join.Application;
import io.kvorum.engine.join.BarrierResponse;
import io.kvorum.engine.join.ClusterEvidence;
import io.kvorum.engine.join.Decision;
import io.kvorum.engine.join.Founders;
import io.kvorum.server.bootstrap.Contacts;
import io.kvorum.server.bootstrap.SystemNameService;
import io.kvorum.server.config.Configuration;
import io.kvorum.server.directory.NodeIdentity;
import io.kvorum.server.runtime.OpenResources;
import io.kvorum.server.runtime.ThreadedNodeRuntime;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.peer.PeerTransport;
import java.nio.file.Path;

/**
 * {@code kvorum await-founders}: runs an {@link Applicant} that only checks whether a snapshot may be restored. Meanwhile it listens on the
 * peer port and reports a cluster in which no member has started, so that members without data can confirm each other. The Helm chart
 * runs it before a restore.
 */
public final class FounderBarrier {
    /** The name of the command. */
    public static final String COMMAND = "await-founders";

    private FounderBarrier() {}

    /**
     * Blocks, without a timeout, until all other founding members have confirmed that this one has never run.
     *
     * @throws ComponentException if this member has already run, or if the peer port cannot be opened
     */
    public static void await(Configuration configuration) {
        Application application = Contacts.beforeRestore(configuration, new SystemNameService());
        Founders founders = application.founders().orElseThrow();
        if (founders.membership().members().size() == 1) {
            return;
        }
        try (OpenResources resources = new OpenResources()) {
            PeerParts parts = PeerParts.of(configuration)
                    .orElseThrow(() -> new ComponentException(
                            COMMAND + " needs a peer transport; select one with --peer-transport"));
            Path directory = Path.of(configuration.dataDirectory());
            listen(parts, founders, directory, resources);
            ThreadedNodeRuntime runtime = resources.opened("applicant runtime", new ThreadedNodeRuntime(directory, 1));
            PeerTransport transport = resources.opened("applicant transport", parts.createForStranger(runtime));
            Applicant applicant =
                    new Applicant(application, new NoDirectory(), new ClusterEvidence(), runtime, transport);
            if (PeerAdmission.await(applicant, runtime, configuration) instanceof Decision.Refused refused) {
                throw new ComponentException(refused.message());
            }
        }
    }

    private static void listen(PeerParts parts, Founders cluster, Path directory, OpenResources resources) {
        NodeIdentity identity = new NodeIdentity(
                cluster.clusterId(),
                cluster.ownId(),
                parts.configuration().parts().consensus().name(),
                NodeIdentity.NO_LOG,
                parts.configuration().parts().storage().name(),
                NodeIdentity.Stage.BEGUN);
        ThreadedNodeRuntime runtime = resources.opened("runtime", new ThreadedNodeRuntime(directory, 1));
        PeerTransport transport = resources.opened("peer transport", parts.create(runtime, identity));
        transport.channel(MembersProtocol.MEMBERS_CHANNEL).receive(BarrierResponse.of(cluster));
        parts.part().run(transport::start);
    }

    private record NoDirectory() implements Applicant.Directory {
        @Override
        public boolean isUnchanged() {
            return true;
        }

        @Override
        public void recordAgreement() {
            throw new IllegalStateException("a member that is to be restored never agrees to found an empty cluster");
        }
    }
}

package io.kvorum.server.peers;

import io.kvorum.engine.join.Applicant;
import io.kvorum.engine.join.Application;
import io.kvorum.engine.join.ClusterEvidence;
import io.kvorum.engine.join.Decision;
import io.kvorum.server.bootstrap.Contacts;
import io.kvorum.server.bootstrap.SystemNameService;
import io.kvorum.server.config.Configuration;
import io.kvorum.spi.ComponentException;

/**
 * {@code kvorum await-founders}: runs an {@link Applicant} that only checks whether a snapshot may be restored. Meanwhile it listens on the
 * peer port and reports that it waits to found, so that members without data can confirm each other. The Helm chart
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
        if (application.founders().orElseThrow().urlsOfOthers().isEmpty()) {
            return;
        }
        if (PeerParts.of(configuration).isEmpty()) {
            throw new ComponentException(COMMAND + " needs a peer transport; select one with --peer-transport");
        }
        Decision decision = new PeerAdmission(configuration, new SystemNameService(), () -> {})
                .decide(application, new NoDirectory(), new ClusterEvidence());
        if (decision instanceof Decision.Refused refused) {
            throw new ComponentException(refused.message());
        }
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

package io.kvorum.engine.join;

import io.kvorum.engine.cluster.MembersProtocol;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import java.util.List;

/**
 * The requests and responses of the protocol. They travel on the members channel, which is open to non-members. An older release
 * responds to each of them with {@link Running}.
 */
sealed interface JoinMessage {

    int TOKEN_BYTES = 16;

    /** Asks for {@link Running} or {@link Waiting}. */
    record Probe() implements JoinMessage {}

    /** The process is a member. Its member list may be outdated, or still empty. */
    record Running(MembersProtocol.Members cluster) implements JoinMessage {}

    /**
     * The process is an applicant.
     *
     * @param foundingClusterId the cluster that it would found, or 0
     */
    record Waiting(Stage stage, long foundingClusterId) implements JoinMessage {}

    enum Stage {
        EMPTY,
        AGREED,
        HAS_DATA
    }

    /**
     * Asks for an ID. Idempotent.
     *
     * @param peerUrls sorted
     * @param signature of {@link JoinCodec#signedPart} with the join secret; empty without one
     */
    record Request(
            long clusterId,
            String name,
            List<String> peerUrls,
            Bytes token,
            boolean mayReplace,
            boolean mayJoin,
            Bytes signature)
            implements JoinMessage {}

    /** The leader's callback: is this the token of the process at this address? */
    record Verify(Bytes token) implements JoinMessage {}

    record Verified(boolean matches) implements JoinMessage {}

    record Accepted(MemberId id, MembersProtocol.Members cluster) implements JoinMessage {}

    record Declined(Reason reason, String text) implements JoinMessage {}

    enum Reason {
        NOT_LEADER,
        /** The same request may succeed later. */
        RETRY,
        /** The token's ID has been used; the applicant needs another token. */
        TOKEN_USED,
        /** No member has the applicant's peer URLs, and it did not ask to join. */
        NOT_A_MEMBER,
        /** An operator has to change something. */
        REFUSED
    }
}

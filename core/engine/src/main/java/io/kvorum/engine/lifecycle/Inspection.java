package io.kvorum.engine.lifecycle;

import io.kvorum.spi.MemberId;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The state of a data directory at the time of one inspection.
 *
 * @param volume identifies the directory itself, whatever it holds
 * @param fingerprint changes with the volume, the identity, {@code lostMark} and the set of files
 * @param hasData whether the log or the storage has files
 * @param damage why the identity cannot be read, although there is data
 * @param lostMark the reason given to {@link MemberDirectory#markLost}
 */
public record Inspection(
        Path path,
        String volume,
        String fingerprint,
        Optional<Identity> identity,
        boolean hasData,
        Optional<RuntimeException> damage,
        Optional<String> lostMark) {

    /**
     * The member that the data belongs to.
     *
     * @param promised whether the member may have voted or acknowledged entries
     * @param started whether its log has everything that a restart needs
     */
    public record Identity(long clusterId, MemberId memberId, boolean promised, boolean started) {}
}

package io.kvorum.simulation;

import io.kvorum.engine.join.LocalData;
import io.kvorum.simulation.node.SimulatedNode;
import io.kvorum.spi.MemberId;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * A machine whose flags never change. It runs one member after another at the same peer URL, and keeps what a server records
 * in its data directory beside the log and the storage.
 */
final class Host {
    private final int number;
    private final boolean founder;
    private @Nullable SimulatedNode node;
    private @Nullable ApplicantProcess applicant;
    private boolean inService;
    private boolean agreed;
    private boolean markedLost;

    /** @param number from 1; it is also the first member ID of a founder */
    Host(int number, boolean founder) {
        this.number = number;
        this.founder = founder;
        this.inService = founder;
    }

    String name() {
        return "host-" + number;
    }

    MemberId firstId() {
        return new MemberId(number);
    }

    List<String> peerUrls() {
        return SimulatedNode.founder(firstId()).peerUrls();
    }

    boolean isFounder() {
        return founder;
    }

    /** Whether the operator wants a member here. */
    boolean isInService() {
        return inService;
    }

    void enterService() {
        inService = true;
    }

    void leaveService() {
        inService = false;
        node = null;
        clearRecords();
    }

    /** The latest member, running or not. */
    Optional<SimulatedNode> node() {
        return Optional.ofNullable(node);
    }

    void assign(SimulatedNode next) {
        node = next;
        clearRecords();
    }

    boolean isApplying() {
        return applicant != null;
    }

    void startedApplicant(ApplicantProcess process) {
        applicant = process;
    }

    /** Returns whether an applicant was running. */
    boolean stopApplicant() {
        ApplicantProcess running = applicant;
        applicant = null;
        if (running != null) {
            running.stop();
        }
        return running != null;
    }

    void recordAgreement() {
        agreed = true;
    }

    void markLost() {
        markedLost = true;
    }

    void clearRecords() {
        agreed = false;
        markedLost = false;
    }

    /** The state of the disk, as the host reports it to the cluster; empty if the member restarts without asking. */
    Optional<LocalData> localData() {
        if (markedLost) {
            return Optional.of(new LocalData.Lost(OptionalLong.of(SimulatedNode.CLUSTER_ID)));
        }
        if (node == null || !node.hasPromised() && !node.isBorn()) {
            return Optional.of(agreed ? new LocalData.Agreed() : new LocalData.Empty());
        }
        return node.isBorn() || node.id().equals(firstId())
                ? Optional.empty()
                : Optional.of(new LocalData.Joining(SimulatedNode.CLUSTER_ID, node.id()));
    }
}

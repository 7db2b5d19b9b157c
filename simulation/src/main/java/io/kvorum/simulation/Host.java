package io.kvorum.simulation;

import io.kvorum.simulation.host.HostVolume;
import io.kvorum.simulation.node.SimulatedNode;
import io.kvorum.spi.MemberId;
import io.kvorum.tck.sim.disk.CrashLoss;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * A machine that runs one member after another at the same peer URL. While its volume is unmounted, it sees the directory underneath the
 * mount point.
 */
final class Host {
    private final int number;
    private final boolean founder;
    private final RandomGenerator random;
    private HostVolume volume;
    private HostVolume belowMountPoint;
    private Optional<SimulatedNode> node = Optional.empty();
    private Optional<HostProcess> process = Optional.empty();
    private boolean inService;
    private boolean listed;
    private boolean manual;
    private boolean mounted = true;
    private boolean switchedOn = true;
    private boolean certificateValid = true;

    /** @param number from 1; it is also the first member ID of a founder */
    Host(int number, boolean founder, RandomGenerator random) {
        this.random = random;
        this.number = number;
        this.founder = founder;
        this.inService = founder;
        this.listed = founder;
        this.volume = new HostVolume(random);
        this.belowMountPoint = new HostVolume(random);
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

    /** Whether it has ever been in service, so that the operator has added it to {@code --join}. */
    boolean isListed() {
        return listed;
    }

    void enterService() {
        inService = true;
        listed = true;
    }

    void leaveService() {
        stopProcess();
        inService = false;
        node = Optional.empty();
        volume = new HostVolume(random);
        belowMountPoint = new HostVolume(random);
    }

    /** The latest member, running or not. */
    Optional<SimulatedNode> node() {
        return node;
    }

    void setNode(SimulatedNode next) {
        node = Optional.of(next);
    }

    HostVolume visibleVolume() {
        return mounted ? volume : belowMountPoint;
    }

    /** The process must have stopped. */
    void wipe() {
        if (visibleVolume().node().isEmpty()) {
            volume = new HostVolume(random);
        }
        node.ifPresent(SimulatedNode::empty);
    }

    CrashLoss drawLoss() {
        List<CrashLoss> losses = List.of(CrashLoss.values());
        return losses.get(random.nextInt(losses.size()));
    }

    boolean isMounted() {
        return mounted;
    }

    void setMounted(boolean now) {
        mounted = now;
    }

    /** Whether its next process starts without {@code --auto-rejoin} and {@code --join}. */
    boolean isManual() {
        return manual;
    }

    void setManual(boolean now) {
        manual = now;
    }

    boolean isSwitchedOn() {
        return switchedOn;
    }

    void setSwitchedOn(boolean now) {
        switchedOn = now;
    }

    /** Whether TLS handshakes between its applicant and other processes succeed. */
    boolean hasValidCertificate() {
        return certificateValid;
    }

    void setCertificateValid(boolean now) {
        certificateValid = now;
    }

    /** The process, unless it has exited or crashed. */
    Optional<HostProcess> process() {
        return process.filter(HostProcess::isAlive);
    }

    void started(HostProcess next) {
        process = Optional.of(next);
    }

    /** Bypasses {@link #process()}: the member has already stopped, so its process would count as crashed. */
    void onDataLoss(SimulatedNode member, RuntimeException cause) {
        process.ifPresent(own -> own.onDataLoss(member, cause));
    }

    /** Whether its process runs without a member. */
    boolean isApplying() {
        return process().filter(running -> !running.hasMember()).isPresent();
    }

    /** Kills the process, and returns whether it was running without a member. If it has a member, the caller must crash that. */
    boolean stopProcess() {
        boolean applying = isApplying();
        process.ifPresent(HostProcess::kill);
        return applying;
    }
}

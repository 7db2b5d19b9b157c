package io.kvorum.server.config.setting;

import java.util.Arrays;
import java.util.Optional;

/** One of etcd's switches for single features (section 2.8 of the contract). */
public enum FeatureGate {
    /** The health service says that it does not serve while the storage is defragmented. */
    STOP_GRPC_SERVICE_ON_DEFRAG(
            "StopGRPCServiceOnDefrag", Stage.ALPHA, false, "a member keeps serving during defragmentation"),
    /** A detail of etcd's storage. */
    TXN_MODE_WRITE_WITH_SHARED_BUFFER(
            "TxnModeWriteWithSharedBuffer", Stage.BETA, true, "it applies only to etcd's storage engine"),
    /** A member compares its hash with the others before it serves (R320). */
    INITIAL_CORRUPT_CHECK("InitialCorruptCheck", Stage.ALPHA, false, ""),
    /** Members compare what compactions have hashed (R320). */
    COMPACT_HASH_CHECK("CompactHashCheck", Stage.ALPHA, false, ""),
    /** A new leader knows how much time long leases have left (R137). */
    LEASE_CHECKPOINT("LeaseCheckpoint", Stage.ALPHA, false, ""),
    /** That this survives a restart; it always does. */
    LEASE_CHECKPOINT_PERSIST("LeaseCheckpointPersist", Stage.ALPHA, false, ""),
    /** Other members see the advertised address as the source of connections. */
    SET_MEMBER_LOCAL_ADDRESS("SetMemberLocalAddr", Stage.ALPHA, false, ""),
    /** Renewals do not wait for what is applied (R128). */
    FAST_LEASE_KEEP_ALIVE("FastLeaseKeepAlive", Stage.BETA, true, "lease renewals never wait for the applied index"),
    /** Ends of leases are taken when other writes are refused (R59). */
    PRIORITY_REQUEST(
            "PriorityRequest", Stage.ALPHA, false, "a lease revocation that is rejected under load is retried"),
    /** From etcd 3.8; accepted so that configurations written for it work. */
    NON_BLOCKING_DEFRAG("NonBlockingDefrag", Stage.BETA, true, "defragmentation never blocks requests"),
    /** All that are {@link Stage#ALPHA}. */
    ALL_ALPHA("AllAlpha", Stage.ALPHA, false, ""),
    /** All that are {@link Stage#BETA}. */
    ALL_BETA("AllBeta", Stage.BETA, false, "");

    /** How far a feature has come, in etcd's words. */
    public enum Stage {
        ALPHA,
        BETA
    }

    private final String etcdName;
    private final Stage stage;
    private final boolean usual;
    private final String whyIgnored;

    /** @param whyIgnored what makes it change nothing, as a half sentence; empty if it works */
    FeatureGate(String etcdName, Stage stage, boolean usual, String whyIgnored) {
        this.etcdName = etcdName;
        this.stage = stage;
        this.usual = usual;
        this.whyIgnored = whyIgnored;
    }

    static Optional<FeatureGate> find(String etcdName) {
        return Arrays.stream(values())
                .filter(gate -> gate.etcdName.equals(etcdName))
                .findFirst();
    }

    public String etcdName() {
        return etcdName;
    }

    /** Why it changes nothing, as a half sentence; empty if it works. */
    public Optional<String> whyIgnored() {
        return Optional.of(whyIgnored).filter(why -> !why.isEmpty());
    }

    /** Whether the reference release of etcd has this gate, and therefore a metric for it. */
    public boolean isInReference() {
        return this != NON_BLOCKING_DEFRAG;
    }

    public Stage stage() {
        return stage;
    }

    /** Whether it is open when nobody says anything. */
    boolean isUsuallyOpen() {
        return usual;
    }
}

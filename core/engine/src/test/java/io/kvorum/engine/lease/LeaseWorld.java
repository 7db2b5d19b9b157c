package io.kvorum.engine.lease;

import com.google.protobuf.ByteString;
import io.kvorum.api.answer.Header;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.etcdserverpb.LeaseCheckpointRequest;
import io.kvorum.api.etcdserverpb.LeaseTimeToLiveResponse;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.state.lease.LeaseTable;
import io.kvorum.state.mvcc.IndexSource;
import io.kvorum.state.part.Replacement;
import io.kvorum.tck.sim.SimulatedRuntime;
import io.kvorum.tck.sim.Simulation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** The leases of one member in virtual time, with an apply lane that can be stopped. */
final class LeaseWorld implements LeaseAuthority, ExpiryProposer {
    static final Duration ELECTION = Duration.ofSeconds(1);
    static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(7);

    final Simulation simulation;
    final FakeLeaseRows rows = new FakeLeaseRows();
    /** When each lease was revoked, in virtual nanoseconds. */
    final Map<Long, Long> ends = new TreeMap<>();

    final List<Long> proposals = new ArrayList<>();
    /** Lease and seconds of each checkpoint that was proposed; 0 seconds undo it. */
    final List<String> checkpoints = new ArrayList<>();

    SimulatedRuntime runtime;
    LeaseClock clock;
    LeaseTable<TimedLease> table;
    LeaseReads reads;
    Standing standing = Standing.LEADS;
    /** What the next look but one sees; null for the same. */
    Standing standingAfterFirstLook;

    long revision = 1;
    boolean applying = true;
    boolean quorum = true;
    boolean appliedInTime = true;
    boolean headroom = true;
    boolean rejecting;
    /** Revocations are applied one after the other, each after this latency and this much work per lease and key. */
    Duration latency = Duration.ofMillis(5);

    Duration work = Duration.ZERO;
    /** The longest time for which a client's write would have waited for that work. */
    Duration longestWait = Duration.ZERO;

    private final ExpiryRate rate;
    private long busyUntil;
    private int lives;

    LeaseWorld(long seed) {
        this(seed, new ExpiryRate(0));
    }

    LeaseWorld(long seed, ExpiryRate rate) {
        this.rate = rate;
        simulation = new Simulation(seed);
        start();
    }

    /** A member begins with what is stored; it does not lead yet. */
    void start() {
        if (runtime != null) {
            runtime.crash();
        }
        runtime = new SimulatedRuntime(simulation, "n1." + lives++, Path.of("unused"));
        clock = new LeaseClock(runtime, ELECTION, REQUEST_TIMEOUT, rate, this, this::proposeCheckpoints);
        clock.useAuthority(this);
        table = new LeaseTable<>(runtime.metrics(), clock);
        Replacement stored = table.beginReplacement();
        stored.addAll(LeaseTable.LEASES, rows, IndexSource.of(Optional.empty()));
        stored.takeOver();
        reads = new LeaseReads(table, clock, this, () -> new Header(1, 2, revision, 3));
    }

    @Override
    public void propose(long lease, long term, Runnable onFailure) {
        proposals.add(lease);
        if (rejecting) {
            onFailure.run();
        } else if (applying) {
            long now = simulation.nanoseconds();
            busyUntil = Math.max(busyUntil, now)
                    + work.toNanos() * Math.max(1, table.find(lease).keys().size());
            Duration wait = Duration.ofNanos(busyUntil - now);
            longestWait = Collections.max(List.of(longestWait, wait));
            SimulatedRuntime life = runtime;
            simulation.after(latency.plus(wait), () -> {
                if (life == runtime && table.exists(lease)) {
                    revoke(lease);
                }
            });
        }
    }

    @Override
    public boolean hasHeadroom() {
        return headroom;
    }

    private void proposeCheckpoints(LeaseCheckpointRequest request, long term) {
        request.getCheckpointsList().forEach(one -> checkpoints.add(one.getID() + ":" + one.getRemainingTTL()));
        if (applying) {
            request.getCheckpointsList().forEach(one -> table.applyCheckpoint(one.getID(), one.getRemainingTTL()));
            published();
        }
    }

    @Override
    public void clearCheckpoint(long lease, Runnable then, Consumer<KvorumException> onFailure) {
        checkpoints.add(lease + ":0");
        table.applyCheckpoint(lease, 0);
        published();
        then.run();
    }

    void grant(long id, long seconds) {
        table.applyGrant(id, seconds);
        published();
    }

    /** Grants the leases with the IDs from {@code first} to {@code last}. */
    void grant(long first, long last, long seconds) {
        for (long id = first; id <= last; id++) {
            grant(id, seconds);
        }
    }

    List<ByteString> revoke(long id) {
        List<ByteString> keys = table.applyRevoke(id);
        ends.put(id, simulation.nanoseconds());
        revision += keys.isEmpty() ? 0 : 1;
        published();
        return keys;
    }

    void published() {
        WriteBatch batch = new WriteBatch();
        table.writeTo(batch);
        rows.apply(batch);
        table.afterPublication();
    }

    void attach(String key, long lease) {
        table.attach(ByteString.copyFromUtf8(key), lease);
    }

    void run(double seconds) {
        simulation.runFor(Duration.ofMillis((long) (seconds * 1000)));
    }

    @Override
    public Standing standing() {
        Standing seen = standing;
        if (standingAfterFirstLook != null) {
            standing = standingAfterFirstLook;
            standingAfterFirstLook = null;
        }
        return seen;
    }

    @Override
    public void confirmLeadership(Runnable then, Runnable onFailure) {
        (quorum ? then : onFailure).run();
    }

    @Override
    public void awaitApplied(Runnable then, Consumer<KvorumException> onFailure) {
        if (appliedInTime) {
            then.run();
        } else {
            onFailure.accept(new KvorumException(ErrorCode.TIMEOUT_WAITING_FOR_APPLIED_INDEX));
        }
    }

    @Override
    public void renewAtLeader(long lease, LongConsumer lifetimeSeconds, Consumer<KvorumException> onFailure) {
        lifetimeSeconds.accept(4711);
    }

    @Override
    public void timeToLiveAtLeader(
            long lease, boolean keys, Consumer<LeaseTimeToLiveResponse> answer, Consumer<KvorumException> onFailure) {
        answer.accept(
                LeaseTimeToLiveResponse.newBuilder().setID(lease).setTTL(4711).build());
    }
}

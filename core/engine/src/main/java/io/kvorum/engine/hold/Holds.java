package io.kvorum.engine.hold;

import io.kvorum.engine.admission.SpaceCheck;
import io.kvorum.engine.config.Limits;
import io.kvorum.engine.progress.StateMemory;
import io.kvorum.spi.runtime.Metrics;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.state.ReplicatedState;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The rule for everything that the member keeps for one client: a client yields when it holds as much of a resource as is still free.
 * That leaves half of the room to the writers while the space is being released, and cancels no client while there is plenty.
 */
public final class Holds {
    private static final Logger LOG = LoggerFactory.getLogger(Holds.class);

    /** A client that holds less than a limit divided by this is not the reason why that limit is reached. */
    private static final int MARGIN_PARTS = 32;

    private static final long DISK_MARGIN_BYTES = 4 << 20;

    /** The kinds of clients that can hold a resource. */
    public enum Holder {
        WATCHER,
        DOWNLOAD,
        EXPORTER;

        String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    enum Resource {
        QUOTA("the quota (--quota-backend-bytes)"),
        DISK("the storage's disk"),
        MEMORY("the memory limit (--state-memory-bytes)");

        private final String description;

        Resource(String description) {
            this.description = description;
        }
    }

    private final NodeRuntime runtime;
    private final long quotaBytes;
    private final ReplicatedState state;
    private final SpaceCheck space;
    private final StateMemory memory;

    public Holds(NodeRuntime runtime, Limits limits, ReplicatedState state, SpaceCheck space, StateMemory memory) {
        this.runtime = runtime;
        this.quotaBytes = limits.quotaBytes();
        this.state = state;
        this.space = space;
        this.memory = memory;
        // Registered now, so that the series exist before their first increment.
        Stream.of(Holder.values()).forEach(this::releases);
    }

    /** Begins to account for the removal of compacted history that watchers may delay. Apply lane. */
    public HistoryHold onHistory() {
        // The last measurement may include what the previous removal has freed.
        space.measure();
        return new HistoryHold(this, state.keys(), space, memory);
    }

    /** Begins to account for a storage snapshot that has just been taken. Apply lane. */
    public SnapshotHold onSnapshot(Holder holder) {
        space.measure();
        return new SnapshotHold(this, runtime, holder, space::pinnedBytes);
    }

    /** Where the storage keeps the old rows of its snapshots. They never count against the quota. */
    Resource snapshotResource() {
        return state.storage().heapBytes() > 0 ? Resource.MEMORY : Resource.DISK;
    }

    /** The least that is worth cancelling a client for. */
    long margin(Resource resource) {
        return switch (resource) {
            case QUOTA -> quotaBytes / MARGIN_PARTS;
            case DISK -> DISK_MARGIN_BYTES;
            case MEMORY -> memory.limit().bytes() / MARGIN_PARTS;
        };
    }

    /** The bytes that may be added before writes are rejected; negative beyond that point. */
    private long room(Resource resource) {
        return switch (resource) {
            case QUOTA -> quotaBytes - space.usedBytes();
            case DISK -> space.diskRoomBytes();
            case MEMORY ->
                memory.limit().bytes() - memory.bytes() - (snapshotResource() == resource ? space.pinnedBytes() : 0);
        };
    }

    /** Returns why a client that holds that much must yield; empty if it need not. */
    Optional<String> shortage(Resource resource, long heldBytes) {
        long room = Math.max(0, room(resource));
        return heldBytes >= Math.max(room, margin(resource))
                ? Optional.of(resource.description + " has only " + room + " bytes left for writes")
                : Optional.empty();
    }

    void report(Holder holder, String shortage) {
        releases(holder).increment();
        LOG.warn(
                "giving up the old data that this member keeps for a slow {}, because {}; make more room, or speed that client up",
                holder.label(),
                shortage);
    }

    private Metrics.Counter releases(Holder holder) {
        return runtime.metrics()
                .counter(
                        "kvorum_holds_released_total",
                        "Times that the member gave up history or a snapshot that it kept for a slow client, because the quota, the"
                                + " disk or the memory limit was running out.",
                        "holder",
                        holder.label());
    }
}

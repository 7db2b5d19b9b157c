package io.kvorum.engine.hold;

import io.kvorum.engine.admission.SpaceCheck;
import io.kvorum.engine.config.Limits;
import io.kvorum.engine.hold.YieldRule.Room;
import io.kvorum.engine.progress.StateMemory;
import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.runtime.Metrics;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.state.ReplicatedState;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Accounts for the old data that the member keeps for single clients, and measures the limits for {@link YieldRule}.
 *
 * <p>A client yields when the last 5 seconds have used as much room as is left. Within 32 MiB of the disk's reserve, or 1/32 of another limit, it
 * gets 5 seconds to finish, or 3 during a physical compaction. Without recent writes or such a request, only those margins count, and none of the quota.
 *
 * <p>{@code RemovalGate} checks a {@link HistoryHold} every 100 ms. A {@link SnapshotHold} is checked every 250 ms while a download or an exporter has
 * a snapshot open; with a storage that reports no pinned bytes, none yields. An exporter's snapshot has no cursor open while it calls the exporter,
 * so the member can release the rows although the exporter is blocked.
 */
public final class Holds {
    private static final Logger LOG = LoggerFactory.getLogger(Holds.class);

    /** The margin of the quota and of the memory limit is the limit divided by this. */
    private static final int MARGIN_PARTS = 32;

    /** A disk fills in steps, however slow the writers are. This covers two segments of the default log. */
    private static final long DISK_MARGIN_BYTES = 32 << 20;

    private static final long DISK_NEGLIGIBLE_BYTES = 4 << 20;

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

        String describe(long freeBytes) {
            return description + " has only " + Math.max(0, freeBytes) + " bytes left for writes";
        }
    }

    final NodeRuntime runtime;
    final Lane applyLane;
    final long quotaBytes;
    final ReplicatedState state;
    final SpaceCheck space;
    final StateMemory memory;

    /** Whether {@link AutoReclaim} waits for compacted history to be removed, so that it can disarm the alarm. */
    volatile boolean historyAwaited;

    public Holds(
            NodeRuntime runtime,
            Lane applyLane,
            Limits limits,
            ReplicatedState state,
            SpaceCheck space,
            StateMemory memory) {
        this.runtime = runtime;
        this.applyLane = applyLane;
        // Keeps twice the quota within a long.
        this.quotaBytes = Math.min(limits.quotaBytes(), Long.MAX_VALUE / 2);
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
        return new HistoryHold(this, state.keys(), space);
    }

    /** Begins to account for a storage snapshot that has just been taken. Apply lane. */
    public SnapshotHold onSnapshot(Holder holder) {
        space.measure();
        return new SnapshotHold(this, runtime, applyLane, holder, space);
    }

    /** Where the storage keeps the old rows of its snapshots. They never count against the quota. */
    Resource snapshotResource() {
        return state.storage().heapBytes() > 0 ? Resource.MEMORY : Resource.DISK;
    }

    Room room(Resource resource) {
        return switch (resource) {
            case QUOTA -> {
                long margin = quotaBytes / MARGIN_PARTS;
                // The allowance is that of SpaceCheck.suspendQuotaUntilRemoved.
                // Disarming may need up to a quarter, and a watcher must not prolong the alarm.
                long wanted = historyAwaited ? quotaBytes / 4 : margin;
                yield new Room(quotaBytes - space.usedBytes(), quotaBytes, wanted, margin);
            }
            case DISK -> new Room(space.diskRoomBytes(), 0, DISK_MARGIN_BYTES, DISK_NEGLIGIBLE_BYTES);
            case MEMORY -> {
                long limit = memory.limit().bytes();
                long pinned = snapshotResource() == resource ? space.pinnedBytes() : 0;
                yield new Room(limit - memory.bytes() - pinned, 0, limit / MARGIN_PARTS, limit / MARGIN_PARTS);
            }
        };
    }

    /** Gives a client's rule the next measurement, and returns why the client must yield; empty if it need not. */
    Optional<String> shortage(Resource resource, YieldRule rule, long heldBytes, boolean awaited) {
        Room room = room(resource);
        return rule.mustYield(runtime.clock().nanoseconds(), room, space.writes(), heldBytes, awaited)
                ? Optional.of(resource.describe(room.free()))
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

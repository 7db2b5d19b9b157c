package io.kvorum.benchmarks.endpoint;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.kvorum.api.etcdserverpb.Compare;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.mvccpb.Event;
import io.kvorum.api.mvccpb.KeyValue;
import io.kvorum.benchmarks.recording.Messages;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;

/**
 * Converts a recording's revisions, versions, keys and leases to those of a copy on the target. The target skips the history before the
 * starting state, so its numbers are smaller, but their order is the same. Not thread-safe.
 */
public final class Translation {
    /** Equal to no key's revision or version. */
    private static final long NO_MATCH = -1;

    /**
     * What the loading of the starting state has made of it.
     *
     * @param start the recorded revision of the starting state
     * @param base the target's revision after loading it
     * @param recorded the revisions of its keys, ascending
     * @param revisions the target's revision for each of them
     * @param versionOffsets a key's recorded version minus its version on the target, if that is not 0
     */
    @SuppressWarnings("ArrayRecordComponent") // There may be millions, and the record is never compared.
    record Loaded(long start, long base, long[] recorded, long[] revisions, Map<ByteString, Long> versionOffsets) {}

    public final Copy copy;
    private final Loaded loaded;
    private final LongUnaryOperator later;

    /** Keys of the starting state whose versions have restarted, and are now the same on the target. */
    private final Set<ByteString> deleted = new HashSet<>();

    /** @param later see {@link StartingState#loadInBatches} */
    Translation(Copy copy, Loaded loaded, LongUnaryOperator later) {
        this.copy = copy;
        this.loaded = loaded;
        this.later = later;
    }

    /** Takes note of a recorded event that the target has repeated. */
    public void applied(Event event) {
        ByteString key = event.getKv().getKey();
        if (event.getType() == Event.EventType.DELETE && loaded.versionOffsets.containsKey(key)) {
            deleted.add(key);
        }
    }

    /** Returns the target's last revision at or before a recorded one. Zero and negative numbers are unchanged. */
    public long floor(long revision) {
        if (revision <= 0) {
            return revision;
        } else if (revision >= loaded.start) {
            long mapped = revision == loaded.start ? 0 : later.applyAsLong(revision);
            return mapped == 0 ? loaded.base : mapped;
        }
        int found = Arrays.binarySearch(loaded.recorded, revision);
        int index = found >= 0 ? found : -found - 2;
        return index < 0 ? 1 : loaded.revisions[index];
    }

    /** Returns the target's first revision at or after a recorded one. */
    long ceiling(long revision) {
        return revision > loaded.start ? floor(revision - 1) + 1 : floor(revision) + (isSkipped(revision) ? 1 : 0);
    }

    private long exactly(long revision) {
        return isSkipped(revision) ? NO_MATCH : floor(revision);
    }

    /** Whether a revision is in the history before the starting state, and no key has it. */
    private boolean isSkipped(long revision) {
        return revision > 0 && revision <= loaded.start && Arrays.binarySearch(loaded.recorded, revision) < 0;
    }

    /** Whether a request compares the versions of several keys, whose offsets on the target may differ. */
    public boolean isUntranslatable(Message request) {
        Predicate<Message> comparesVersions = part -> part instanceof Compare guard
                ? guard.getVersion() > 0 && !guard.getRangeEnd().isEmpty()
                : part instanceof RangeRequest range && range.getSortTarget() == RangeRequest.SortTarget.VERSION;
        return !loaded.versionOffsets.isEmpty() && Messages.parts(request).anyMatch(comparesVersions);
    }

    public Message request(Message recorded) {
        return Messages.mapFields(recorded, (parent, name, value) -> switch (name) {
            case "revision", "max_mod_revision", "max_create_revision" -> floor((Long) value);
            case "start_revision", "min_mod_revision", "min_create_revision" -> ceiling((Long) value);
            case "rev" -> exactly((Long) value);
            case "mod_revision", "create_revision" ->
                switch (((Compare) parent).getResult()) {
                    case GREATER -> floor((Long) value);
                    case LESS -> ceiling((Long) value);
                    default -> exactly((Long) value);
                };
            case "version" -> version(((Compare) parent).getKey(), (Long) value);
            default -> copy.field(name, value);
        });
    }

    private long version(ByteString key, long recorded) {
        if (recorded <= 0 || deleted.contains(key)) {
            return recorded;
        }
        long version = recorded - loaded.versionOffsets.getOrDefault(key, 0L);
        return version > 0 ? version : NO_MATCH;
    }

    /** Converts a response or an event of the target. Needs {@link StartingState#loadExactly}. */
    public Message toRecorded(Message actual) {
        return Messages.mapFields(actual, (parent, name, value) -> {
            if (name.equals("version") && parent instanceof KeyValue kv && kv.getCreateRevision() <= loaded.base) {
                return kv.getVersion() + loaded.versionOffsets.getOrDefault(kv.getKey(), 0L);
            }
            return switch (name) {
                case "revision" -> (Long) value - loaded.base + loaded.start;
                case "create_revision", "mod_revision", "rev" -> toRecorded((long) (Long) value);
                default -> value;
            };
        });
    }

    private long toRecorded(long revision) {
        if (revision > loaded.base) {
            return revision - loaded.base + loaded.start;
        }
        int index = Arrays.binarySearch(loaded.revisions, revision);
        return index < 0 ? revision : loaded.recorded[index];
    }
}

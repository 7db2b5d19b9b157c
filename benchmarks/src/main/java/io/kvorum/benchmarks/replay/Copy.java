package io.kvorum.benchmarks.replay;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.kvorum.api.authpb.Permission;
import io.kvorum.api.etcdserverpb.Compare;
import io.kvorum.api.mvccpb.KeyValue;
import io.kvorum.benchmarks.endpoint.Endpoint;
import io.kvorum.benchmarks.endpoint.RevisionMap;
import io.kvorum.benchmarks.recording.Entry;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** One copy of the recorded data on the target. Translates the keys, leases, revisions and versions in requests. */
final class Copy {
    /** Leases must not expire at the target's pace. The replay revokes them where they expired. */
    static final long LEASE_SECONDS = 365 * 86_400L;

    final int number;
    private final String prefix;
    private final RecordingIndex recording;
    private final LongTable revisions;
    private final LongConsumer awaitRevision;
    private final Set<ByteString> deletedStartingKeys = new HashSet<>();
    private @Nullable RevisionMap loaded;

    /**
     * @param revisions has the target's revision for a recorded one, in the column {@code number}
     * @param awaitRevision returns when the target has the equivalent of a recorded revision
     */
    Copy(int number, int copies, RecordingIndex recording, LongTable revisions, LongConsumer awaitRevision) {
        this.number = number;
        this.prefix = copies == 1 ? "" : "/copy-" + number + "/";
        this.recording = recording;
        this.revisions = revisions;
        this.awaitRevision = awaitRevision;
    }

    /** Loads the starting keys and leases, and shows each recorded entry to the observer. */
    void load(Endpoint target, Consumer<Entry> observer) throws IOException {
        loaded = recording.state.loadKeys(target, false, entry -> {
            observer.accept(entry);
            if (entry instanceof Entry.Lease lease) {
                return new Entry.Lease(lease(lease.id()), LEASE_SECONDS);
            }
            KeyValue kv = ((Entry.Key) entry).keyValue();
            return new Entry.Key(kv.toBuilder()
                    .setKey(key(kv.getKey()))
                    .setLease(lease(kv.getLease()))
                    .build());
        });
    }

    /** Returns a role that has its permissions in each copy. */
    static Entry.Role inAll(List<Copy> copies, Entry.Role recorded) {
        var role = recorded.role().toBuilder().clearKeyPermission();
        for (Copy copy : copies) {
            recorded.role()
                    .getKeyPermissionList()
                    .forEach(permission -> role.addKeyPermission((Permission) copy.translate(permission)));
        }
        return new Entry.Role(role.build());
    }

    /** etcd's requests use the same field names for the same things, so one rule for each name covers all methods. */
    Message translate(Message request) {
        Message.Builder builder = request.toBuilder();
        request.getAllFields().forEach((field, value) -> builder.setField(field, translate(request, field, value)));
        return builder.build();
    }

    private Object translate(Message parent, FieldDescriptor field, Object value) {
        if (value instanceof List<?> list) {
            return list.stream()
                    .map(element -> translate(parent, field, element))
                    .toList();
        } else if (value instanceof Message message) {
            return translate(message);
        } else if (value instanceof ByteString bytes) {
            return switch (field.getName()) {
                case "key", "name" -> key(bytes);
                case "range_end" -> rangeEnd(bytes);
                default -> bytes;
            };
        } else if (value instanceof Long integer) {
            return switch (field.getName()) {
                case "lease", "ID" -> lease(integer);
                case "revision", "rev", "max_mod_revision", "max_create_revision" -> floor(integer);
                case "start_revision", "min_mod_revision", "min_create_revision" -> ceiling(integer);
                case "mod_revision", "create_revision" ->
                    ((Compare) parent).getResult() == Compare.CompareResult.LESS ? ceiling(integer) : floor(integer);
                case "version" -> version(((Compare) parent).getKey(), integer);
                default -> integer;
            };
        }
        return value;
    }

    ByteString key(ByteString recorded) {
        if (prefix.isEmpty()) {
            return recorded;
        }
        long lease = recording.leaseInKey(recorded);
        ByteString key = lease == 0
                ? recorded
                : recorded.substring(
                                0, recorded.size() - Long.toString(lease, 16).length())
                        .concat(ByteString.copyFromUtf8(Long.toString(lease(lease), 16)));
        return ByteString.copyFromUtf8(prefix).concat(key);
    }

    private ByteString rangeEnd(ByteString recorded) {
        return !prefix.isEmpty() && recorded.equals(Endpoint.ALL_KEYS)
                ? ByteString.copyFromUtf8("/copy-" + number + "0")
                : key(recorded);
    }

    /** Changes the bits in which etcd puts a member's ID, so the copies' leases do not collide. */
    long lease(long recorded) {
        return recorded == 0 ? 0 : recorded ^ ((long) number << 48);
    }

    /** Returns the target's last revision at or before a recorded one. */
    long floor(long recorded) {
        awaitRevision.accept(Math.min(recorded, recording.lastRevision() + 1));
        for (long revision = Math.min(recorded, recording.lastRevision() + 1);
                revision > loaded().start();
                revision--) {
            long mapped = revisions.get(revision, number);
            if (mapped != 0) {
                return mapped;
            }
        }
        return loaded().floor(Math.min(recorded, loaded().start()));
    }

    private long ceiling(long recorded) {
        return recorded <= loaded().start() ? loaded().ceiling(recorded) : floor(recorded - 1) + 1;
    }

    /** The starting keys were loaded without their history, so their versions are lower until they are deleted. */
    private long version(ByteString key, long recorded) {
        return recorded <= 0 || deletedStartingKeys.contains(key)
                ? recorded
                : recorded - loaded().versionOffset(key(key));
    }

    void deleted(ByteString key) {
        if (loaded().versionOffset(key(key)) > 0) {
            deletedStartingKeys.add(key);
        }
    }

    private RevisionMap loaded() {
        return Objects.requireNonNull(loaded);
    }
}

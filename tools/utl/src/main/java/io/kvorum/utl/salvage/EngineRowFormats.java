package io.kvorum.utl.salvage;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.RescuedStorage;
import io.kvorum.state.schema.EngineRows;
import java.util.List;

/** Distinguishes the rows of the small keyspaces, several of which use the same key prefixes. */
final class EngineRowFormats {
    private static final int LEASE_BYTES = 17;
    private static final int USER_SWITCH_BYTES = 9;
    private static final int MEMBER_KEY_BYTES = 9;
    private static final int ALARM_KEY_BYTES = 10;

    private EngineRowFormats() {}

    /** See {@link RescuedStorage.RowFormats}. */
    static boolean matches(Keyspace keyspace, Bytes key, Bytes value) {
        if (!EngineRows.keyspaces().contains(keyspace)) {
            // The member's local rows have no declared kinds.
            return EngineRows.keyspaces().stream()
                    .noneMatch(other -> !other.shape().isFixed() && matches(other, key, value));
        }
        if (keyspace.equals(EngineRows.CLUSTER)
                && key.length() == 1 + Long.BYTES
                && value.isEmpty()
                && key.get(0) == EngineRows.UNFINISHED_REVISION) {
            return true;
        }
        return key.length() <= keyspace.shape().lengthMax()
                && EngineRows.in(List.of(keyspace)).stream().anyMatch(kind -> kind.hasKey(key))
                && hasLayout(keyspace, key, value);
    }

    private static boolean hasLayout(Keyspace keyspace, Bytes key, Bytes value) {
        if (keyspace.equals(EngineRows.LEASES)) {
            return value.length() == LEASE_BYTES;
        }
        if (keyspace.equals(EngineRows.REQUESTS)) {
            return value.length() > LEASE_BYTES;
        }
        if (keyspace.equals(EngineRows.USERS)) {
            return key.length() == 1
                    ? value.length() == USER_SWITCH_BYTES
                    : key.length() == keyspace.shape().lengthMax();
        }
        if (keyspace.equals(EngineRows.V2_USERS)) {
            return key.get(0) == EngineRows.V2_USER_SWITCH
                    ? value.length() < USER_SWITCH_BYTES
                    : Bytes.utf8(key.toUtf8()).equals(key);
        }
        if (keyspace.equals(EngineRows.CLUSTER)) {
            return switch (key.get(0)) {
                case EngineRows.MEMBER -> key.length() == MEMBER_KEY_BYTES;
                case EngineRows.REMOVED_MEMBER -> key.length() == MEMBER_KEY_BYTES && value.isEmpty();
                case EngineRows.ALARM -> key.length() == ALARM_KEY_BYTES;
                default -> key.length() == 1;
            };
        }
        return true;
    }
}

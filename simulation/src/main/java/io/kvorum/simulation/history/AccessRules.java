package io.kvorum.simulation.history;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.kvorum.api.authpb.Permission;
import io.kvorum.api.authpb.Role;
import io.kvorum.api.authpb.User;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.KeyRange;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.state.schema.EngineRows;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * Who may have which keys, as the rows of a member say it at one moment. Judges by itself, so that it cannot share a mistake
 * with the members. Immutable.
 */
public final class AccessRules {
    /** Everybody may do everything, and there was never a user. */
    public static final AccessRules NONE = new AccessRules(Map.of());

    private static final ByteString NO_END = ByteString.copyFrom(new byte[1]);

    private final Map<String, User> users = new HashMap<>();
    private final Map<String, Role> roles = new HashMap<>();
    private boolean enabled;
    private long revision;

    /** @param rows all of the keyspace of users */
    public AccessRules(Map<Bytes, Bytes> rows) {
        rows.forEach(this::read);
    }

    /** All rows of the keyspace of users. */
    public static Map<Bytes, Bytes> rows(StorageBackend storage) {
        Map<Bytes, Bytes> rows = new TreeMap<>();
        try (RowCursor cursor = storage.scan(EngineRows.USERS, KeyRange.ALL, false, Integer.MAX_VALUE)) {
            while (cursor.next()) {
                rows.put(
                        Bytes.wrap(cursor.key().toByteArray()),
                        Bytes.wrap(cursor.value().toByteArray()));
            }
        }
        return rows;
    }

    private void read(Bytes key, Bytes value) {
        try {
            switch (key.get(0)) {
                case EngineRows.USER -> {
                    User user = User.parseFrom(value.toByteBuffer());
                    users.put(user.getName().toStringUtf8(), user);
                }
                case EngineRows.ROLE -> {
                    Role role = Role.parseFrom(value.toByteBuffer());
                    roles.put(role.getName().toStringUtf8(), role);
                }
                default -> {
                    ByteBuffer content = value.toByteBuffer();
                    enabled = content.get() == 1;
                    revision = content.getLong();
                }
            }
        } catch (InvalidProtocolBufferException damaged) {
            throw new IllegalStateException("cannot parse a row of the authentication store", damaged);
        }
    }

    /** Whether users count. */
    public boolean isEnabled() {
        return enabled;
    }

    /** Whether these rules came later than others of the same store. */
    public boolean isNewerThan(AccessRules other) {
        // To switch users on is the one change that keeps the revision (R212).
        return revision != other.revision ? revision > other.revision : enabled && !other.enabled;
    }

    /** Whether a user may read a key, write it, or both. */
    public boolean allow(String user, Permission.Type need, String key) {
        if (!enabled) {
            return true;
        }
        if (need == Permission.Type.READWRITE) {
            return allow(user, Permission.Type.READ, key) && allow(user, Permission.Type.WRITE, key);
        }
        return users.containsKey(user)
                && users.get(user).getRolesList().stream()
                        .anyMatch(role -> role.equals("root") || roles.containsKey(role) && grants(role, need, key));
    }

    private boolean grants(String role, Permission.Type need, String key) {
        ByteString wanted = ByteString.copyFromUtf8(key);
        return roles.get(role).getKeyPermissionList().stream()
                .anyMatch(permission ->
                        (permission.getPermType() == need || permission.getPermType() == Permission.Type.READWRITE)
                                && covers(permission, wanted));
    }

    private static boolean covers(Permission permission, ByteString key) {
        if (permission.getRangeEnd().isEmpty()) {
            return permission.getKey().equals(key);
        }
        return compare(permission.getKey(), key) <= 0
                && (permission.getRangeEnd().equals(NO_END) || compare(key, permission.getRangeEnd()) < 0);
    }

    private static int compare(ByteString one, ByteString other) {
        return ByteString.unsignedLexicographicalComparator().compare(one, other);
    }
}

package io.kvorum.state.v2.auth;

import com.google.protobuf.MessageLite;
import io.kvorum.api.v2pb.StoredRole;
import io.kvorum.api.v2pb.StoredSwitch;
import io.kvorum.api.v2pb.StoredUser;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.state.schema.EngineRows;

/** The rows: {@code r} + name → role, {@code s} → switch, {@code u} + name → user. */
final class AuthRows {
    /** Longest name, in bytes of UTF-8. */
    static final int NAME_BYTES_MAX = Keyspace.KeyShape.LENGTH_LIMIT - 1;

    static final Keyspace KEYSPACE = EngineRows.V2_USERS;

    static final char ROLE = EngineRows.V2_ROLE;
    static final char SWITCH = EngineRows.V2_USER_SWITCH;
    static final char USER = EngineRows.V2_USER;

    private AuthRows() {}

    static void putUser(WriteBatch batch, String name, StoredUser user) {
        put(batch, USER + name, user);
    }

    static void deleteUser(WriteBatch batch, String name) {
        batch.delete(KEYSPACE, Bytes.utf8(USER + name));
    }

    static void putRole(WriteBatch batch, String name, StoredRole role) {
        put(batch, ROLE + name, role);
    }

    static void deleteRole(WriteBatch batch, String name) {
        batch.delete(KEYSPACE, Bytes.utf8(ROLE + name));
    }

    static void putSwitch(WriteBatch batch, boolean enabled) {
        put(
                batch,
                String.valueOf(SWITCH),
                StoredSwitch.newBuilder().setEnabled(enabled).build());
    }

    private static void put(WriteBatch batch, String key, MessageLite row) {
        batch.put(KEYSPACE, Bytes.utf8(key), Bytes.wrap(row.toByteArray()));
    }
}

package io.kvorum.state.auth;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import io.kvorum.api.authpb.Role;
import io.kvorum.api.authpb.User;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.StorageCorruptionException;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.state.access.AuthView;
import io.kvorum.state.part.Replacement;
import io.kvorum.state.schema.EngineRows;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * How users and roles are stored: {@code u} + digest of the name → {@code User}; {@code r} + digest of the name → {@code
 * Role}; {@code s} → 1 if users count, else 0, and the revision in eight bytes. Names may be longer than keys can be.
 */
public final class AuthRows {
    /** Where the rows are. */
    public static final Keyspace KEYSPACE = EngineRows.USERS;

    private static final byte USER = EngineRows.USER;
    private static final byte ROLE = EngineRows.ROLE;
    private static final byte SWITCH = EngineRows.USER_SWITCH;
    private static final Bytes SWITCH_KEY = Bytes.wrap(new byte[] {SWITCH});

    private AuthRows() {}

    /** Adds whether users count, and their revision. */
    public static void putSwitch(AuthView view, WriteBatch batch) {
        byte[] value = ByteBuffer.allocate(1 + Long.BYTES)
                .put((byte) (view.isEnabled() ? 1 : 0))
                .putLong(view.revision())
                .array();
        batch.put(KEYSPACE, SWITCH_KEY, Bytes.wrap(value));
    }

    /** Adds a user, or the new form of one. */
    public static void put(User user, WriteBatch batch) {
        put(key(USER, user.getName().toByteArray()), user, batch);
    }

    /** Adds a role, or the new form of one. */
    public static void put(Role role, WriteBatch batch) {
        put(key(ROLE, role.getName().toByteArray()), role, batch);
    }

    private static void put(Bytes key, MessageLite value, WriteBatch batch) {
        batch.put(KEYSPACE, key, Bytes.wrap(value.toByteArray()));
    }

    static void delete(User user, WriteBatch batch) {
        batch.delete(KEYSPACE, key(USER, user.getName().toByteArray()));
    }

    static void delete(Role role, WriteBatch batch) {
        batch.delete(KEYSPACE, key(ROLE, role.getName().toByteArray()));
    }

    private static Bytes key(byte kind, byte[] name) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(name);
            return Bytes.wrap(
                    ByteBuffer.allocate(1 + digest.length).put(kind).put(digest).array());
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every Java has SHA-256", impossible);
        }
    }

    /** Reads rows; hands over what they say when they are taken over. */
    static Replacement reader(Consumer<AuthView> takeOver) {
        return new Replacement() {
            private final List<User> users = new ArrayList<>();
            private final List<Role> roles = new ArrayList<>();
            private boolean enabled;
            private long revision = AuthView.FIRST_REVISION;

            @Override
            public void add(Keyspace keyspace, Bytes key, Bytes value) {
                try {
                    switch (key.get(0)) {
                        case USER -> users.add(User.parseFrom(value.toByteBuffer()));
                        case ROLE -> roles.add(Role.parseFrom(value.toByteBuffer()));
                        case SWITCH -> {
                            ByteBuffer content = value.toByteBuffer();
                            enabled = content.get() == 1;
                            revision = content.getLong();
                        }
                        default ->
                            throw new StorageCorruptionException("unknown row " + key + " in keyspace auth", null);
                    }
                } catch (InvalidProtocolBufferException damaged) {
                    throw new StorageCorruptionException("cannot parse row " + key + " in keyspace auth", damaged);
                }
            }

            @Override
            public void takeOver() {
                takeOver.accept(new AuthView(enabled, revision, users, roles));
            }
        };
    }
}

package io.kvorum.state.backup;

import io.kvorum.api.authpb.Role;
import io.kvorum.api.authpb.User;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.state.access.AuthView;
import io.kvorum.state.auth.AuthRows;
import io.kvorum.state.etcdfile.Bucket;
import io.kvorum.state.etcdfile.EtcdImage;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Users and roles in etcd's database: the stored messages are the same (F118-F122, F219). */
final class UserBuckets {
    private static final String ENABLED = "authEnabled";
    private static final String REVISION = "authRevision";

    private UserBuckets() {}

    /** The buckets in the order of their names. */
    static List<Bucket> of(AuthView users) {
        FewRows roles = new FewRows();
        users.roles()
                .values()
                .forEach(role -> roles.put(bytes(role.getName().toByteArray()), bytes(role.toByteArray())));
        FewRows all = new FewRows();
        users.users().values().forEach(user -> all.put(bytes(user.getName().toByteArray()), bytes(user.toByteArray())));
        FewRows state = new FewRows()
                .put(ENABLED, bytes((byte) (users.isEnabled() ? 1 : 0)))
                .put(
                        REVISION,
                        Bytes.wrap(ByteBuffer.allocate(Long.BYTES)
                                .putLong(users.revision())
                                .array()));
        return List.of(state.bucket("auth"), roles.bucket("authRoles"), all.bucket("authUsers"));
    }

    /** Adds what an image has of them to the rows of a new cluster. */
    static void restore(EtcdImage image, WriteBatch batch) {
        List<User> users = new ArrayList<>();
        List<Role> roles = new ArrayList<>();
        boolean enabled = false;
        long revision = AuthView.FIRST_REVISION;
        try (RowCursor rows = image.rows("auth")) {
            while (rows.next()) {
                if (rows.key().equals(Bytes.utf8(ENABLED))) {
                    enabled = rows.value().equals(bytes((byte) 1));
                } else if (rows.key().equals(Bytes.utf8(REVISION))
                        && rows.value().length() == Long.BYTES) {
                    revision = Math.max(revision, rows.value().toByteBuffer().getLong());
                }
            }
        }
        try (RowCursor rows = image.rows("authUsers")) {
            while (rows.next()) {
                ByteBuffer user = rows.value().toByteBuffer();
                users.add(RestoredState.parsed("a user", () -> User.parseFrom(user)));
            }
        }
        try (RowCursor rows = image.rows("authRoles")) {
            while (rows.next()) {
                ByteBuffer role = rows.value().toByteBuffer();
                roles.add(RestoredState.parsed("a role", () -> Role.parseFrom(role)));
            }
        }
        users.forEach(user -> AuthRows.put(user, batch));
        roles.forEach(role -> AuthRows.put(role, batch));
        AuthRows.putSwitch(new AuthView(enabled, revision, users, roles), batch);
    }

    private static Bytes bytes(byte... bytes) {
        return Bytes.wrap(bytes);
    }
}

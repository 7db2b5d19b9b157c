package io.kvorum.state.v2.auth;

import io.kvorum.api.v2.AuthAnswer;
import io.kvorum.api.v2pb.AuthChangeRequest;
import io.kvorum.api.v2pb.KeyPatterns;
import io.kvorum.api.v2pb.Permissions;
import io.kvorum.api.v2pb.RoleRequest;
import io.kvorum.api.v2pb.UserRequest;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.state.part.Handler;
import io.kvorum.state.part.Outcome;
import io.kvorum.state.part.Replacement;
import io.kvorum.state.part.Turn;
import java.util.List;
import java.util.TreeMap;

/** Users and roles of one member, with rows that are kept. Passwords stand for their hashes. */
final class AuthWorld {
    final TreeMap<Bytes, Bytes> rows = new TreeMap<>();
    int steps;
    AuthV2Part users = part();

    private AuthV2Part part() {
        return new AuthV2Part(taken -> steps += taken);
    }

    @SuppressWarnings("unchecked") // the only handler is for this request
    AuthAnswer execute(AuthChangeRequest request) {
        Turn turn = new Turn();
        Handler<AuthChangeRequest, AuthAnswer> handler =
                (Handler<AuthChangeRequest, AuthAnswer>) users.handlers().get(0);
        Outcome<AuthAnswer> outcome = handler.execution().execute(request, turn);
        WriteBatch batch = turn.batch();
        for (int i = 0; i < batch.size(); i++) {
            if (batch.value(i) == null) {
                rows.remove(batch.key(i));
            } else {
                rows.put(batch.key(i), batch.value(i));
            }
        }
        users.publish();
        return ((Outcome.Answered<AuthAnswer>) outcome).answer();
    }

    AuthAnswer user(UserRequest.Builder request) {
        return execute(AuthChangeRequest.newBuilder().setPutUser(request).build());
    }

    AuthAnswer user(String name, String password, String... roles) {
        return user(UserRequest.newBuilder().setUser(name).setPassword(password).addAllRoles(List.of(roles)));
    }

    AuthAnswer role(String name, List<String> read, List<String> write) {
        return execute(AuthChangeRequest.newBuilder()
                .setPutRole(RoleRequest.newBuilder().setRole(name).setPermissions(permissions(read, write)))
                .build());
    }

    AuthAnswer grant(String role, List<String> read, List<String> write) {
        return execute(AuthChangeRequest.newBuilder()
                .setPutRole(RoleRequest.newBuilder().setRole(role).setGrant(permissions(read, write)))
                .build());
    }

    AuthAnswer revoke(String role, List<String> read, List<String> write) {
        return execute(AuthChangeRequest.newBuilder()
                .setPutRole(RoleRequest.newBuilder().setRole(role).setRevoke(permissions(read, write)))
                .build());
    }

    AuthAnswer removeUser(String name) {
        return execute(AuthChangeRequest.newBuilder().setRemoveUser(name).build());
    }

    AuthAnswer removeRole(String name) {
        return execute(AuthChangeRequest.newBuilder().setRemoveRole(name).build());
    }

    AuthAnswer turn(boolean on) {
        return execute(AuthChangeRequest.newBuilder().setEnable(on).build());
    }

    private static Permissions permissions(List<String> read, List<String> write) {
        return Permissions.newBuilder()
                .setKv(KeyPatterns.newBuilder().addAllRead(read).addAllWrite(write))
                .build();
    }

    /** A member that begins with the rows. */
    void restart() {
        users = part();
        Replacement replacement = users.beginReplacement();
        rows.forEach((key, value) -> replacement.add(AuthV2Part.KEYSPACE, key, value));
        replacement.takeOver();
    }
}

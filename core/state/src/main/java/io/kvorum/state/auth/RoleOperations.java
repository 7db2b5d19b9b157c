package io.kvorum.state.auth;

import com.google.protobuf.ByteString;
import io.kvorum.api.answer.Header;
import io.kvorum.api.authpb.Permission;
import io.kvorum.api.authpb.Role;
import io.kvorum.api.authpb.User;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.etcdserverpb.AuthRoleAddRequest;
import io.kvorum.api.etcdserverpb.AuthRoleAddResponse;
import io.kvorum.api.etcdserverpb.AuthRoleDeleteRequest;
import io.kvorum.api.etcdserverpb.AuthRoleDeleteResponse;
import io.kvorum.api.etcdserverpb.AuthRoleGrantPermissionRequest;
import io.kvorum.api.etcdserverpb.AuthRoleGrantPermissionResponse;
import io.kvorum.api.etcdserverpb.AuthRoleRevokePermissionRequest;
import io.kvorum.api.etcdserverpb.AuthRoleRevokePermissionResponse;
import io.kvorum.api.etcdserverpb.ResponseHeader;
import io.kvorum.state.access.AuthView;
import io.kvorum.state.command.Operations;
import io.kvorum.state.mvcc.key.KeyInterval;
import io.kvorum.state.part.Handler;
import io.kvorum.state.part.Turn;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;

/** Changes of roles and of what they permit (R233-R235). Apply lane. */
final class RoleOperations {
    private final AuthStore store;
    private final Supplier<Header> header;

    RoleOperations(AuthStore store, Supplier<Header> header) {
        this.store = store;
        this.header = header;
    }

    List<Handler<?, ?>> handlers() {
        return List.of(
                Handler.answering(Operations.ROLE_ADD, this::add),
                Handler.answering(Operations.ROLE_DELETE, this::delete),
                Handler.answering(Operations.ROLE_GRANT_PERMISSION, this::grant),
                Handler.answering(Operations.ROLE_REVOKE_PERMISSION, this::revoke));
    }

    private AuthRoleAddResponse add(AuthRoleAddRequest request, Turn turn) {
        if (request.getName().isEmpty()) {
            throw new KvorumException(ErrorCode.ROLE_EMPTY);
        }
        if (store.newest().roles().containsKey(request.getName())) {
            throw new KvorumException(ErrorCode.ROLE_EXISTS);
        }
        put(
                Role.newBuilder()
                        .setName(ByteString.copyFromUtf8(request.getName()))
                        .build(),
                turn);
        return AuthRoleAddResponse.newBuilder().setHeader(header()).build();
    }

    private AuthRoleDeleteResponse delete(AuthRoleDeleteRequest request, Turn turn) {
        AuthView view = store.newest();
        String name = request.getRole();
        if (view.isEnabled() && name.equals(AuthView.ROOT)) {
            throw new KvorumException(ErrorCode.INVALID_AUTH_MANAGEMENT);
        }
        AuthRows.delete(view.role(name), turn.batch());
        List<User> poorer = view.users().values().stream()
                .filter(user -> user.getRolesList().contains(name))
                .map(user -> without(user, name))
                .toList();
        poorer.forEach(user -> AuthRows.put(user, turn.batch()));
        store.change(view.withoutRole(name, poorer), turn.batch());
        return AuthRoleDeleteResponse.newBuilder().setHeader(header()).build();
    }

    /** The user without this role. */
    static User without(User user, String role) {
        return user.toBuilder()
                .clearRoles()
                .addAllRoles(user.getRolesList().stream()
                        .filter(one -> !one.equals(role))
                        .toList())
                .build();
    }

    private AuthRoleGrantPermissionResponse grant(AuthRoleGrantPermissionRequest request, Turn turn) {
        if (!request.hasPerm()) {
            throw new KvorumException(ErrorCode.PERMISSION_NOT_GIVEN);
        }
        Permission added = request.getPerm();
        if (added.getKey().isEmpty()
                || added.getPermType() == Permission.Type.UNRECOGNIZED
                || KeyInterval.of(added.getKey(), added.getRangeEnd()).isEmpty()) {
            throw new KvorumException(ErrorCode.INVALID_AUTH_MANAGEMENT);
        }
        Role role = store.newest().role(request.getName());
        List<Permission> permissions = others(role, added.getKey(), added.getRangeEnd());
        permissions.add(added);
        permissions.sort(Comparator.comparing(Permission::getKey, ByteString.unsignedLexicographicalComparator()));
        put(
                role.toBuilder()
                        .clearKeyPermission()
                        .addAllKeyPermission(permissions)
                        .build(),
                turn);
        return AuthRoleGrantPermissionResponse.newBuilder().setHeader(header()).build();
    }

    private AuthRoleRevokePermissionResponse revoke(AuthRoleRevokePermissionRequest request, Turn turn) {
        Role role = store.newest().role(request.getRole());
        List<Permission> left = others(role, request.getKey(), request.getRangeEnd());
        if (left.size() == role.getKeyPermissionCount()) {
            throw new KvorumException(ErrorCode.PERMISSION_NOT_GRANTED);
        }
        put(role.toBuilder().clearKeyPermission().addAllKeyPermission(left).build(), turn);
        return AuthRoleRevokePermissionResponse.newBuilder().setHeader(header()).build();
    }

    /** Permissions of the role for other intervals than this one. */
    private static List<Permission> others(Role role, ByteString key, ByteString rangeEnd) {
        List<Permission> others = new ArrayList<>(role.getKeyPermissionList());
        others.removeIf(one -> one.getKey().equals(key) && one.getRangeEnd().equals(rangeEnd));
        return others;
    }

    private void put(Role role, Turn turn) {
        AuthRows.put(role, turn.batch());
        store.change(store.newest().with(role), turn.batch());
    }

    private ResponseHeader header() {
        return header.get().toMessage();
    }
}

package io.kvorum.ctl.user;

import com.google.protobuf.ByteString;
import io.kvorum.api.authpb.Permission;
import io.kvorum.api.etcdserverpb.AuthRoleAddRequest;
import io.kvorum.api.etcdserverpb.AuthRoleAddResponse;
import io.kvorum.api.etcdserverpb.AuthRoleDeleteRequest;
import io.kvorum.api.etcdserverpb.AuthRoleDeleteResponse;
import io.kvorum.api.etcdserverpb.AuthRoleGetRequest;
import io.kvorum.api.etcdserverpb.AuthRoleGetResponse;
import io.kvorum.api.etcdserverpb.AuthRoleGrantPermissionRequest;
import io.kvorum.api.etcdserverpb.AuthRoleGrantPermissionResponse;
import io.kvorum.api.etcdserverpb.AuthRoleListRequest;
import io.kvorum.api.etcdserverpb.AuthRoleListResponse;
import io.kvorum.api.etcdserverpb.AuthRoleRevokePermissionRequest;
import io.kvorum.api.etcdserverpb.AuthRoleRevokePermissionResponse;
import io.kvorum.cli.Action;
import io.kvorum.cli.Command;
import io.kvorum.cli.CommandLine;
import io.kvorum.cli.Failure;
import io.kvorum.cli.Flag;
import io.kvorum.cli.Invocation;
import io.kvorum.cli.text.Ranges;
import io.kvorum.cli.text.Text;
import io.kvorum.ctl.output.AuthViews;
import io.kvorum.ctl.output.Change;
import io.kvorum.ctl.session.KeyRange;
import io.kvorum.ctl.session.Session;
import java.util.List;
import java.util.Locale;

/** The {@code role} command (T274, T275, T288–T295). */
public final class Role implements Action {
    public static Command command() {
        Role role = new Role();
        return new Command("role", "<subcommand>", "Manages roles and their permissions")
                .has(
                        new Command("add", "<role name>", "Adds a role").runs(role),
                        new Command("delete", "<role name>", "Deletes a role").runs(role),
                        new Command("get", "<role name>", "Shows a role's permissions").runs(role),
                        new Command(
                                        "grant-permission",
                                        "[options] <role name> <permission type> <key> [endkey]",
                                        "Grants a role read, write or readwrite permission on a key or range")
                                .with(rangeFlags())
                                .runs(role),
                        new Command("list", "", "Lists all roles")
                                .countsArguments()
                                .runs(role),
                        new Command(
                                        "revoke-permission",
                                        "<role name> <key> [endkey]",
                                        "Revokes a permission from a role")
                                .with(rangeFlags())
                                .runs(role));
    }

    private static Flag[] rangeFlags() {
        return new Flag[] {
            Flag.bool("prefix", "apply to all keys with the prefix <key>"),
            Flag.bool("from-key", "apply to all keys greater than or equal to <key>")
        };
    }

    @Override
    public void run(CommandLine line, Invocation invocation) {
        List<String> words = line.words();
        String command = line.command().name();
        switch (command) {
            case "list" -> {
                Failure.require(words.isEmpty(), "role list command requires no arguments");
                list(line, invocation);
            }
            case "grant-permission" -> {
                Failure.require(
                        words.size() >= 3,
                        "role grant command requires role name, permission type, and key [endkey] as its argument");
                grant(line, invocation);
            }
            case "revoke-permission" -> {
                Failure.require(
                        words.size() >= 2,
                        "role revoke-permission command requires role name and key [endkey] as its argument");
                revoke(line, invocation);
            }
            default -> {
                Failure.require(words.size() == 1, "role " + command + " command requires role name as its argument");
                getAddOrDelete(command, words.get(0), line, invocation);
            }
        }
    }

    private static void getAddOrDelete(String command, String name, CommandLine line, Invocation invocation) {
        try (Session session = Session.open(line, invocation)) {
            if (command.equals("get")) {
                session.print(AuthViews.role(
                        name,
                        session.askPatiently(
                                "etcdserverpb.Auth/RoleGet",
                                AuthRoleGetRequest.newBuilder().setRole(name).build(),
                                AuthRoleGetResponse.parser())));
            } else if (command.equals("add")) {
                AuthRoleAddResponse response = session.askPatiently(
                        "etcdserverpb.Auth/RoleAdd",
                        AuthRoleAddRequest.newBuilder().setName(name).build(),
                        AuthRoleAddResponse.parser());
                session.print(
                        new Change("Role " + name + " created", response.hasHeader(), response.getHeader(), response));
            } else {
                AuthRoleDeleteResponse response = session.askPatiently(
                        "etcdserverpb.Auth/RoleDelete",
                        AuthRoleDeleteRequest.newBuilder().setRole(name).build(),
                        AuthRoleDeleteResponse.parser());
                session.print(
                        new Change("Role " + name + " deleted", response.hasHeader(), response.getHeader(), response));
            }
        }
    }

    private static void list(CommandLine line, Invocation invocation) {
        try (Session session = Session.open(line, invocation)) {
            session.print(AuthViews.roles(session.askPatiently(
                    "etcdserverpb.Auth/RoleList",
                    AuthRoleListRequest.getDefaultInstance(),
                    AuthRoleListResponse.parser())));
        }
    }

    private static void grant(CommandLine line, Invocation invocation) {
        List<String> words = line.words();
        Permission.Type type;
        try {
            type = Permission.Type.valueOf(words.get(1).toUpperCase(Locale.ROOT));
        } catch (IllegalArgumentException unknown) {
            throw Failure.badArguments("invalid permission type: " + words.get(1));
        }
        KeyRange range = range(words.subList(2, words.size()), line);
        try (Session session = Session.open(line, invocation)) {
            AuthRoleGrantPermissionResponse response = session.askPatiently(
                    "etcdserverpb.Auth/RoleGrantPermission",
                    AuthRoleGrantPermissionRequest.newBuilder()
                            .setName(words.get(0))
                            .setPerm(Permission.newBuilder()
                                    .setPermType(type)
                                    .setKey(range.key())
                                    .setRangeEnd(range.end()))
                            .build(),
                    AuthRoleGrantPermissionResponse.parser());
            session.print(new Change(
                    "Role " + words.get(0) + " updated", response.hasHeader(), response.getHeader(), response));
        }
    }

    private static void revoke(CommandLine line, Invocation invocation) {
        List<String> words = line.words();
        KeyRange range = range(words.subList(1, words.size()), line);
        try (Session session = Session.open(line, invocation)) {
            AuthRoleRevokePermissionResponse response = session.askPatiently(
                    "etcdserverpb.Auth/RoleRevokePermission",
                    AuthRoleRevokePermissionRequest.newBuilder()
                            .setRole(words.get(0))
                            .setKey(range.key())
                            .setRangeEnd(range.end())
                            .build(),
                    AuthRoleRevokePermissionResponse.parser());
            session.print(new Change(
                    "Permission of " + formatRange(words.get(1), range.end()) + " is revoked from role " + words.get(0),
                    response.hasHeader(),
                    response.getHeader(),
                    response));
        }
    }

    /** Formats a key or a range for the confirmation message (T295). */
    private static String formatRange(String key, ByteString end) {
        if (end.isEmpty()) {
            return "key " + key;
        }
        return "range [" + key + ", " + (end.equals(Ranges.NO_END) ? "<open ended>" : Text.of(end.toByteArray()) + ")");
    }

    /** T293, T314: an empty key means the smallest possible key. */
    private static KeyRange range(List<String> keys, CommandLine line) {
        boolean prefix = line.isOn("prefix");
        boolean open = line.isOn("from-key");
        Failure.require(
                !prefix || !open || keys.size() > 1 && !keys.get(0).isEmpty(),
                "--from-key and --prefix flags are mutually exclusive");
        ByteString key = Text.message(keys.get(0));
        if (key.isEmpty() && (keys.size() == 1 || keys.get(1).isEmpty())) {
            return new KeyRange(Ranges.NO_END, prefix || open ? Ranges.NO_END : ByteString.EMPTY);
        }
        if (keys.size() > 1) {
            Failure.require(!prefix, "unexpected endkey argument with --prefix flag");
            Failure.require(!open, "unexpected endkey argument with --from-key flag");
            return new KeyRange(key.isEmpty() ? Ranges.NO_END : key, Text.message(keys.get(1)));
        }
        return new KeyRange(key, prefix ? Ranges.prefixEnd(key) : open ? Ranges.NO_END : ByteString.EMPTY);
    }
}

package io.kvorum.ctl.user;

import io.kvorum.api.authpb.UserAddOptions;
import io.kvorum.api.etcdserverpb.AuthRoleGetRequest;
import io.kvorum.api.etcdserverpb.AuthRoleGetResponse;
import io.kvorum.api.etcdserverpb.AuthUserAddRequest;
import io.kvorum.api.etcdserverpb.AuthUserAddResponse;
import io.kvorum.api.etcdserverpb.AuthUserChangePasswordRequest;
import io.kvorum.api.etcdserverpb.AuthUserChangePasswordResponse;
import io.kvorum.api.etcdserverpb.AuthUserDeleteRequest;
import io.kvorum.api.etcdserverpb.AuthUserDeleteResponse;
import io.kvorum.api.etcdserverpb.AuthUserGetRequest;
import io.kvorum.api.etcdserverpb.AuthUserGetResponse;
import io.kvorum.api.etcdserverpb.AuthUserGrantRoleRequest;
import io.kvorum.api.etcdserverpb.AuthUserGrantRoleResponse;
import io.kvorum.api.etcdserverpb.AuthUserListRequest;
import io.kvorum.api.etcdserverpb.AuthUserListResponse;
import io.kvorum.api.etcdserverpb.AuthUserRevokeRoleRequest;
import io.kvorum.api.etcdserverpb.AuthUserRevokeRoleResponse;
import io.kvorum.cli.Action;
import io.kvorum.cli.Command;
import io.kvorum.cli.CommandLine;
import io.kvorum.cli.Failure;
import io.kvorum.cli.Flag;
import io.kvorum.cli.Invocation;
import io.kvorum.cli.process.Passwords;
import io.kvorum.ctl.output.AuthViews;
import io.kvorum.ctl.output.Change;
import io.kvorum.ctl.session.Session;
import java.util.List;

/** The {@code user} command (T270–T287). */
public final class User implements Action {
    private static final String NAME_NEEDED = " command requires user name as its argument";

    public static Command command() {
        User user = new User();
        return new Command("user", "<subcommand>", "Manages users")
                .has(
                        new Command("add", "<user name or user:password> [options]", "Adds a user")
                                .with(
                                        Flag.bool(
                                                        "interactive",
                                                        "prompt for the password; if false, read it as one line from standard input")
                                                .initially("true"),
                                        Flag.string("new-user-password", "password of the new user")
                                                .secret(Flag.Secret.ALL),
                                        Flag.bool(
                                                "no-password",
                                                "create a user without a password, for certificate authentication"))
                                .runs(user),
                        new Command("delete", "<user name>", "Deletes a user").runs(user),
                        new Command("get", "<user name> [options]", "Shows a user's roles")
                                .with(Flag.bool("detail", "also show the permissions of each role"))
                                .runs(user),
                        new Command("grant-role", "<user name> <role name>", "Grants a role to a user").runs(user),
                        new Command("list", "", "Lists all users")
                                .countsArguments()
                                .runs(user),
                        new Command("passwd", "<user name> [options]", "Changes a user's password")
                                .with(Flag.bool(
                                                "interactive",
                                                "prompt for the password; if false, read it as one line from standard input")
                                        .initially("true"))
                                .runs(user),
                        new Command("revoke-role", "<user name> <role name>", "Revokes a role from a user").runs(user));
    }

    @Override
    public void run(CommandLine line, Invocation invocation) {
        List<String> words = line.words();
        switch (line.command().name()) {
            case "add" -> {
                Failure.require(words.size() == 1, "user add" + NAME_NEEDED);
                add(words.get(0), line, invocation);
            }
            case "delete" -> {
                Failure.require(words.size() == 1, "user delete" + NAME_NEEDED);
                delete(words.get(0), line, invocation);
            }
            case "get" -> {
                Failure.require(words.size() == 1, "user get" + NAME_NEEDED);
                get(words.get(0), line, invocation);
            }
            case "list" -> {
                Failure.require(words.isEmpty(), "user list command requires no arguments");
                list(line, invocation);
            }
            case "passwd" -> {
                Failure.require(words.size() == 1, "user passwd" + NAME_NEEDED);
                changePassword(words.get(0), line, invocation);
            }
            case "grant-role" -> {
                Failure.require(
                        words.size() == 2, "user grant command requires user name and role name as its argument");
                grantRole(words.get(0), words.get(1), line, invocation);
            }
            default -> {
                Failure.require(words.size() == 2, "user revoke-role requires user name and role name as its argument");
                revokeRole(words.get(0), words.get(1), line, invocation);
            }
        }
    }

    /** Adds a user. T277 specifies where the password comes from. */
    private static void add(String argument, CommandLine line, Invocation invocation) {
        AuthUserAddRequest.Builder request = AuthUserAddRequest.newBuilder()
                .setName(argument)
                .setOptions(UserAddOptions.newBuilder().setNoPassword(line.isOn("no-password")));
        int colon = argument.indexOf(':');
        boolean isPiped = false;
        if (!line.isOn("no-password")) {
            if (!line.text("new-user-password").isEmpty()) {
                request.setPassword(line.text("new-user-password"));
            } else if (colon >= 0) {
                Failure.require(colon > 0, "empty user name is not allowed");
                request.setName(argument.substring(0, colon)).setPassword(argument.substring(colon + 1));
            } else {
                request.setPassword(password(argument, line, invocation));
                isPiped = !line.isOn("interactive");
            }
            Passwords.requireUsable(request.getPassword());
        }
        try (Session session = Session.open(line, invocation)) {
            if (isPiped) {
                // Only now, because the login's password may be the next line.
                Passwords.requireEndOfInput(request.getPassword(), invocation);
            }
            AuthUserAddResponse response =
                    session.askPatiently("etcdserverpb.Auth/UserAdd", request.build(), AuthUserAddResponse.parser());
            session.print(new Change(
                    "User " + request.getName() + " created", response.hasHeader(), response.getHeader(), response));
        }
    }

    private static String password(String user, CommandLine line, Invocation invocation) {
        return line.isOn("interactive") ? Passwords.askNew(user, invocation) : Passwords.readLine(invocation.in());
    }

    private static void delete(String name, CommandLine line, Invocation invocation) {
        try (Session session = Session.open(line, invocation)) {
            AuthUserDeleteResponse response = session.askPatiently(
                    "etcdserverpb.Auth/UserDelete",
                    AuthUserDeleteRequest.newBuilder().setName(name).build(),
                    AuthUserDeleteResponse.parser());
            session.print(
                    new Change("User " + name + " deleted", response.hasHeader(), response.getHeader(), response));
        }
    }

    private static void get(String name, CommandLine line, Invocation invocation) {
        try (Session session = Session.open(line, invocation)) {
            AuthUserGetResponse response = session.askPatiently(
                    "etcdserverpb.Auth/UserGet",
                    AuthUserGetRequest.newBuilder().setName(name).build(),
                    AuthUserGetResponse.parser());
            if (!line.isOn("detail")) {
                session.print(AuthViews.user(name, response));
                return;
            }
            invocation.out().line("User: " + name);
            for (String role : response.getRolesList()) {
                invocation.out().print("\n");
                session.print(AuthViews.role(
                        role,
                        session.askPatiently(
                                "etcdserverpb.Auth/RoleGet",
                                AuthRoleGetRequest.newBuilder().setRole(role).build(),
                                AuthRoleGetResponse.parser())));
            }
        }
    }

    private static void list(CommandLine line, Invocation invocation) {
        try (Session session = Session.open(line, invocation)) {
            session.print(AuthViews.users(session.askPatiently(
                    "etcdserverpb.Auth/UserList",
                    AuthUserListRequest.getDefaultInstance(),
                    AuthUserListResponse.parser())));
        }
    }

    private static void changePassword(String name, CommandLine line, Invocation invocation) {
        AuthUserChangePasswordRequest request = AuthUserChangePasswordRequest.newBuilder()
                .setName(name)
                .setPassword(password(name, line, invocation))
                .build();
        Passwords.requireUsable(request.getPassword());
        try (Session session = Session.open(line, invocation)) {
            if (!line.isOn("interactive")) {
                Passwords.requireEndOfInput(request.getPassword(), invocation);
            }
            AuthUserChangePasswordResponse response = session.askPatiently(
                    "etcdserverpb.Auth/UserChangePassword", request, AuthUserChangePasswordResponse.parser());
            session.print(new Change("Password updated", response.hasHeader(), response.getHeader(), response));
        }
    }

    private static void grantRole(String user, String role, CommandLine line, Invocation invocation) {
        try (Session session = Session.open(line, invocation)) {
            AuthUserGrantRoleResponse response = session.askPatiently(
                    "etcdserverpb.Auth/UserGrantRole",
                    AuthUserGrantRoleRequest.newBuilder()
                            .setUser(user)
                            .setRole(role)
                            .build(),
                    AuthUserGrantRoleResponse.parser());
            session.print(new Change(
                    "Role " + role + " is granted to user " + user,
                    response.hasHeader(),
                    response.getHeader(),
                    response));
        }
    }

    private static void revokeRole(String user, String role, CommandLine line, Invocation invocation) {
        try (Session session = Session.open(line, invocation)) {
            AuthUserRevokeRoleResponse response = session.askPatiently(
                    "etcdserverpb.Auth/UserRevokeRole",
                    AuthUserRevokeRoleRequest.newBuilder()
                            .setName(user)
                            .setRole(role)
                            .build(),
                    AuthUserRevokeRoleResponse.parser());
            session.print(new Change(
                    "Role " + role + " is revoked from user " + user,
                    response.hasHeader(),
                    response.getHeader(),
                    response));
        }
    }
}

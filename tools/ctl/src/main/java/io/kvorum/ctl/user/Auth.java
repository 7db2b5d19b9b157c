package io.kvorum.ctl.user;

import io.kvorum.api.etcdserverpb.AuthDisableRequest;
import io.kvorum.api.etcdserverpb.AuthDisableResponse;
import io.kvorum.api.etcdserverpb.AuthEnableRequest;
import io.kvorum.api.etcdserverpb.AuthEnableResponse;
import io.kvorum.api.etcdserverpb.AuthRoleAddRequest;
import io.kvorum.api.etcdserverpb.AuthRoleAddResponse;
import io.kvorum.api.etcdserverpb.AuthStatusRequest;
import io.kvorum.api.etcdserverpb.AuthStatusResponse;
import io.kvorum.api.etcdserverpb.AuthUserGrantRoleRequest;
import io.kvorum.api.etcdserverpb.AuthUserGrantRoleResponse;
import io.kvorum.cli.Action;
import io.kvorum.cli.Command;
import io.kvorum.cli.CommandLine;
import io.kvorum.cli.Failure;
import io.kvorum.cli.Invocation;
import io.kvorum.ctl.output.AuthViews;
import io.kvorum.ctl.session.Session;

/** The {@code auth} command, which enables and disables authentication (T276, T296, T297, T307, T308). */
public final class Auth implements Action {
    private static final String NO_ROOT_ROLE = "etcdserver: root user does not have root role";

    public static Command command() {
        Auth auth = new Auth();
        return new Command("auth", "<subcommand>", "Enables or disables authentication")
                .has(
                        new Command("disable", "", "Disables authentication")
                                .countsArguments()
                                .runs(auth),
                        new Command("enable", "", "Enables authentication")
                                .countsArguments()
                                .runs(auth),
                        new Command("status", "", "Shows whether authentication is enabled")
                                .countsArguments()
                                .runs(auth));
    }

    @Override
    public void run(CommandLine line, Invocation invocation) {
        String name = line.command().name();
        Failure.require(line.words().isEmpty(), "auth " + name + " command does not accept any arguments");
        try (Session session = Session.open(line, invocation)) {
            switch (name) {
                case "enable" -> {
                    enable(session);
                    invocation.out().line("Authentication Enabled");
                    return;
                }
                case "disable" -> {
                    session.ask(
                            "etcdserverpb.Auth/AuthDisable",
                            AuthDisableRequest.getDefaultInstance(),
                            AuthDisableResponse.parser());
                    invocation.out().line("Authentication Disabled");
                    return;
                }
                default ->
                    session.print(AuthViews.status(session.ask(
                            "etcdserverpb.Auth/AuthStatus",
                            AuthStatusRequest.getDefaultInstance(),
                            AuthStatusResponse.parser())));
            }
        }
    }

    /** Enables authentication. If the root user lacks the root role, creates and grants that role, then retries. */
    private static void enable(Session session) {
        try {
            enableOnce(session);
        } catch (Failure failure) {
            if (!failure.message().equals(NO_ROOT_ROLE)) {
                throw failure;
            }
            session.ask(
                    "etcdserverpb.Auth/RoleAdd",
                    AuthRoleAddRequest.newBuilder().setName("root").build(),
                    AuthRoleAddResponse.parser());
            session.ask(
                    "etcdserverpb.Auth/UserGrantRole",
                    AuthUserGrantRoleRequest.newBuilder()
                            .setUser("root")
                            .setRole("root")
                            .build(),
                    AuthUserGrantRoleResponse.parser());
            enableOnce(session);
        }
    }

    private static void enableOnce(Session session) {
        session.ask(
                "etcdserverpb.Auth/AuthEnable", AuthEnableRequest.getDefaultInstance(), AuthEnableResponse.parser());
    }
}

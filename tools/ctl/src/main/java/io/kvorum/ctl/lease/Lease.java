package io.kvorum.ctl.lease;

import com.google.protobuf.MessageLite;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.LeaseGrantResponse;
import io.kvorum.api.etcdserverpb.LeaseLeasesRequest;
import io.kvorum.api.etcdserverpb.LeaseLeasesResponse;
import io.kvorum.api.etcdserverpb.LeaseRevokeRequest;
import io.kvorum.api.etcdserverpb.LeaseRevokeResponse;
import io.kvorum.api.etcdserverpb.LeaseTimeToLiveRequest;
import io.kvorum.api.etcdserverpb.LeaseTimeToLiveResponse;
import io.kvorum.cli.Action;
import io.kvorum.cli.Command;
import io.kvorum.cli.CommandLine;
import io.kvorum.cli.Failure;
import io.kvorum.cli.Flag;
import io.kvorum.cli.Invocation;
import io.kvorum.cli.text.Numbers;
import io.kvorum.ctl.output.LeaseViews;
import io.kvorum.ctl.server.Server;
import io.kvorum.ctl.server.ServerFailure;
import io.kvorum.ctl.session.Session;

/** The {@code lease} command (T160–T178). */
public final class Lease implements Action {
    public static Command command() {
        Lease lease = new Lease();
        return new Command("lease", "<subcommand>", "Manages leases; keys expire with their lease")
                .has(
                        new Command("grant", "<ttl>", "Grants a lease with a TTL in seconds").runs(lease),
                        new Command("keep-alive", "[options] <leaseID>", "Renews a lease until interrupted")
                                .with(Flag.bool("once", "renew once and exit"))
                                .runs(new KeepAlive()),
                        new Command("list", "", "Lists all leases").runs(lease),
                        new Command("revoke", "<leaseID>", "Revokes a lease and deletes its keys").runs(lease),
                        new Command("timetolive", "<leaseID> [options]", "Prints the remaining TTL of a lease")
                                .with(Flag.bool("keys", "also print the attached keys"))
                                .runs(lease));
    }

    @Override
    public void run(CommandLine line, Invocation invocation) {
        switch (line.command().name()) {
            case "grant" -> {
                grant(line, invocation);
            }
            case "revoke" -> {
                revoke(line, invocation);
            }
            case "timetolive" -> {
                timeToLive(line, invocation);
            }
            default -> list(line, invocation);
        }
    }

    private static void grant(CommandLine line, Invocation invocation) {
        if (line.words().size() != 1) {
            throw Failure.badArguments("lease grant command needs TTL argument");
        }
        LeaseGrantRequest.Builder request = LeaseGrantRequest.newBuilder();
        try {
            request.setTTL(Numbers.signed(line.words().get(0), 10));
        } catch (NumberFormatException wrong) {
            throw Failure.badArguments("bad TTL (" + wrong.getMessage() + ")");
        }
        try (Session session = Session.open(line, invocation)) {
            session.print(LeaseViews.granted(session.server()
                    .call(
                            "etcdserverpb.Lease/LeaseGrant",
                            request.build(),
                            LeaseGrantResponse.parser(),
                            session.limit())));
        } catch (ServerFailure refused) {
            throw new Failure(Failure.ERROR, "failed to grant lease (" + refused.message() + ")");
        }
    }

    private static void revoke(CommandLine line, Invocation invocation) {
        if (line.words().size() != 1) {
            throw Failure.badArguments("lease revoke command needs 1 argument");
        }
        long id = id(line.words().get(0));
        MessageLite request = LeaseRevokeRequest.newBuilder().setID(id).build();
        try (Session session = Session.open(line, invocation)) {
            session.print(LeaseViews.revoked(
                    id,
                    session.server()
                            .call(
                                    "etcdserverpb.Lease/LeaseRevoke",
                                    request,
                                    LeaseRevokeResponse.parser(),
                                    session.limit())));
        } catch (ServerFailure refused) {
            throw new Failure(Failure.ERROR, "failed to revoke lease (" + refused.message() + ")");
        }
    }

    private static void timeToLive(CommandLine line, Invocation invocation) {
        if (line.words().size() != 1) {
            throw Failure.badArguments("lease timetolive command needs lease ID as argument");
        }
        try (Session session = Session.open(line, invocation)) {
            MessageLite request = LeaseTimeToLiveRequest.newBuilder()
                    .setID(id(line.words().get(0)))
                    .setKeys(line.isOn("keys"))
                    .build();
            session.print(LeaseViews.timeToLive(
                    session.server()
                            .call(
                                    "etcdserverpb.Lease/LeaseTimeToLive",
                                    request,
                                    LeaseTimeToLiveResponse.parser(),
                                    Server.UNLIMITED),
                    line.isOn("keys")));
        } catch (ServerFailure refused) {
            throw Session.failure(Failure.BAD_CONNECTION, refused);
        }
    }

    private static void list(CommandLine line, Invocation invocation) {
        try (Session session = Session.open(line, invocation)) {
            session.print(LeaseViews.list(session.server()
                    .call(
                            "etcdserverpb.Lease/LeaseLeases",
                            LeaseLeasesRequest.getDefaultInstance(),
                            LeaseLeasesResponse.parser(),
                            Server.UNLIMITED)));
        } catch (ServerFailure refused) {
            throw Session.failure(Failure.BAD_CONNECTION, refused);
        }
    }

    /** Parses a hexadecimal lease ID. */
    static long id(String text) {
        try {
            return Numbers.signed(text, 16);
        } catch (NumberFormatException wrong) {
            throw Failure.badArguments("bad lease ID arg (" + wrong.getMessage() + "), expecting ID in Hex");
        }
    }
}

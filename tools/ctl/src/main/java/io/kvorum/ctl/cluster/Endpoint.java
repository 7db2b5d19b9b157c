package io.kvorum.ctl.cluster;

import io.kvorum.api.etcdserverpb.HashKVRequest;
import io.kvorum.api.etcdserverpb.HashKVResponse;
import io.kvorum.api.etcdserverpb.StatusRequest;
import io.kvorum.api.etcdserverpb.StatusResponse;
import io.kvorum.cli.Action;
import io.kvorum.cli.Command;
import io.kvorum.cli.CommandLine;
import io.kvorum.cli.Failure;
import io.kvorum.cli.Flag;
import io.kvorum.cli.Invocation;
import io.kvorum.ctl.output.EndpointViews;
import io.kvorum.ctl.server.ServerFailure;
import io.kvorum.ctl.session.EachEndpoint;
import java.util.ArrayList;
import java.util.List;

/** The {@code endpoint} command, which queries each server individually (T230–T245). */
public final class Endpoint implements Action {
    public static Command command() {
        Endpoint endpoint = new Endpoint();
        return new Command("endpoint", "<subcommand>", "Shows the health and status of endpoints")
                .withBelow(clusterFlag())
                .has(
                        new Command("hashkv", "", "Prints a hash of each endpoint's key history, for comparing members")
                                .with(Flag.number("rev", "hash the history up to this revision (0 for the latest)"))
                                .runs(endpoint),
                        new Command("health", "", "Checks the health of each endpoint").runs(new EndpointHealth()),
                        new Command("status", "", "Shows each endpoint's version, database size and Raft state")
                                .describe(
                                        "Prints for each endpoint: address, member ID, version, storage version, database size, size in use,"
                                                + " percentage not in use, quota, whether it is the leader, whether it is a learner, Raft term, Raft index,"
                                                + " applied index, errors, downgrade target version and whether a downgrade is enabled.")
                                .runs(endpoint));
    }

    /** The flag that selects the endpoints of all members. */
    static Flag clusterFlag() {
        return Flag.bool("cluster", "use the endpoints of all cluster members");
    }

    @Override
    public void run(CommandLine line, Invocation invocation) {
        try (EachEndpoint servers = EachEndpoint.of(line, invocation)) {
            if (line.command().name().equals("status")) {
                status(servers, invocation);
            } else {
                hashes(servers, line.number("rev"), invocation);
            }
        }
    }

    private static void status(EachEndpoint servers, Invocation invocation) {
        List<EndpointViews.Status> responses = new ArrayList<>();
        boolean failed = false;
        for (String endpoint : servers.endpoints()) {
            try {
                responses.add(new EndpointViews.Status(
                        endpoint,
                        servers.ask(
                                endpoint,
                                "etcdserverpb.Maintenance/Status",
                                StatusRequest.getDefaultInstance(),
                                StatusResponse.parser())));
            } catch (ServerFailure failure) {
                failed = true;
                invocation
                        .error()
                        .line("Failed to get the status of endpoint " + endpoint + " (" + failure.message() + ")");
            }
        }
        servers.printer().print(EndpointViews.status(responses));
        if (failed) {
            throw new Failure(Failure.ERROR, "");
        }
    }

    private static void hashes(EachEndpoint servers, long revision, Invocation invocation) {
        List<EndpointViews.Hash> responses = new ArrayList<>();
        String last = "";
        for (String endpoint : servers.endpoints()) {
            try {
                responses.add(new EndpointViews.Hash(
                        endpoint,
                        servers.ask(
                                endpoint,
                                "etcdserverpb.Maintenance/HashKV",
                                HashKVRequest.newBuilder().setRevision(revision).build(),
                                HashKVResponse.parser())));
            } catch (ServerFailure failure) {
                last = failure.message();
                invocation.error().line("Failed to get the hash of endpoint " + endpoint + " (" + last + ")");
            }
        }
        servers.printer().print(EndpointViews.hashes(responses));
        if (!last.isEmpty()) {
            throw new Failure(Failure.ERROR, last);
        }
    }
}

package io.kvorum.ctl.cluster;

import io.kvorum.api.etcdserverpb.MoveLeaderRequest;
import io.kvorum.api.etcdserverpb.MoveLeaderResponse;
import io.kvorum.api.etcdserverpb.StatusRequest;
import io.kvorum.api.etcdserverpb.StatusResponse;
import io.kvorum.cli.Action;
import io.kvorum.cli.Command;
import io.kvorum.cli.CommandLine;
import io.kvorum.cli.Failure;
import io.kvorum.cli.Invocation;
import io.kvorum.cli.text.Numbers;
import io.kvorum.ctl.output.AdministrationViews;
import io.kvorum.ctl.server.ServerFailure;
import io.kvorum.ctl.session.EachEndpoint;
import io.kvorum.ctl.session.Session;

/** Transfers leadership to another member, with a request to the current leader (T249–T254). */
public final class MoveLeader implements Action {
    public static Command command() {
        return new Command("move-leader", "<transferee-member-id>", "Transfers leadership to another member")
                .runs(new MoveLeader());
    }

    @Override
    public void run(CommandLine line, Invocation invocation) {
        if (line.words().size() != 1) {
            throw Failure.badArguments("move-leader command needs 1 argument");
        }
        long target;
        try {
            target = Numbers.unsigned(line.words().get(0), 16);
        } catch (NumberFormatException wrong) {
            throw Failure.badArguments(String.valueOf(wrong.getMessage()));
        }
        try (EachEndpoint servers = EachEndpoint.of(line, invocation)) {
            for (String endpoint : servers.endpoints()) {
                StatusResponse status = servers.ask(
                        endpoint,
                        "etcdserverpb.Maintenance/Status",
                        StatusRequest.getDefaultInstance(),
                        StatusResponse.parser());
                if (status.getLeader() == status.getHeader().getMemberId()) {
                    MoveLeaderResponse response = servers.ask(
                            endpoint,
                            "etcdserverpb.Maintenance/MoveLeader",
                            MoveLeaderRequest.newBuilder().setTargetID(target).build(),
                            MoveLeaderResponse.parser());
                    servers.printer().print(AdministrationViews.leaderMoved(status.getLeader(), target, response));
                    return;
                }
            }
            throw Failure.badArguments("no leader endpoint given at [" + String.join(" ", servers.endpoints()) + "]");
        } catch (ServerFailure refused) {
            throw Session.failure(Failure.ERROR, refused);
        }
    }
}

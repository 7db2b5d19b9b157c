package io.kvorum.ctl.cluster;

import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.etcdserverpb.Member;
import io.kvorum.api.etcdserverpb.MemberListResponse;
import io.kvorum.api.etcdserverpb.MemberRemoveRequest;
import io.kvorum.api.etcdserverpb.MemberRemoveResponse;
import io.kvorum.api.etcdserverpb.MoveLeaderRequest;
import io.kvorum.api.etcdserverpb.MoveLeaderResponse;
import io.kvorum.cli.Command;
import io.kvorum.cli.CommandLine;
import io.kvorum.cli.Failure;
import io.kvorum.cli.Flag;
import io.kvorum.cli.Invocation;
import io.kvorum.cli.Variables;
import io.kvorum.cli.output.Printer;
import io.kvorum.ctl.cluster.RetriedCalls.Contact;
import io.kvorum.ctl.output.AdministrationViews;
import io.kvorum.ctl.output.MemberViews;
import io.kvorum.ctl.server.ServerFailure;
import io.kvorum.ctl.session.ConnectionFlags;
import io.kvorum.ctl.session.Session;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** {@code member leave}: moves leadership away from members and removes them, one at a time. */
final class MemberLeave {
    private final RetriedCalls calls;
    private final Printer printer;
    private final Invocation invocation;

    private MemberLeave(RetriedCalls calls, Printer printer, Invocation invocation) {
        this.calls = calls;
        this.printer = printer;
        this.invocation = invocation;
    }

    static Command command() {
        return new Command("leave", "[<member>...] [options]", "Transfers leadership if needed, then removes members")
                .describe("Removes members from the cluster, after transferring leadership if needed."
                        + " A member is given by name or hexadecimal ID. Without an argument, --endpoints must name"
                        + " one endpoint, and the member at that endpoint leaves."
                        + " Retries until --command-timeout expires while the cluster has no leader or"
                        + " rejects the change as unsafe. Never removes the last voting member.")
                .with(Flag.bool("ignore-missing", "succeed if a member is not in the cluster"))
                .ours()
                .runs(MemberLeave::run);
    }

    private static void run(CommandLine line, Invocation invocation) {
        Variables.apply(line, invocation);
        ConnectionFlags flags = ConnectionFlags.of(line, invocation);
        List<String> endpoints = flags.endpoints();
        Failure.require(!line.words().contains(""), "a member name is empty");
        Failure.require(
                !line.words().isEmpty() || endpoints.size() == 1,
                "name the member that leaves, or select it with a single endpoint in --endpoints");
        Printer printer = Session.printer(line, invocation);
        Failure.require(
                !printer.is("table") && !printer.is("fields"),
                "member leave supports --write-out=simple, json and protobuf");
        RetriedCalls calls =
                new RetriedCalls(flags, endpoints, line.nanoseconds("command-timeout"), invocation.error());
        MemberLeave leave = new MemberLeave(calls, printer, invocation);
        leave.removeAll(
                line.words().isEmpty() ? List.of(leave.idAtEndpoint()) : line.words(), line.isOn("ignore-missing"));
    }

    private String idAtEndpoint() {
        var status = calls.retry("identify the member", calls::status);
        String id = Long.toHexString(status.getHeader().getMemberId());
        if (status.getIsLearner()) {
            throw new Failure(
                    Failure.ERROR,
                    "the member at this endpoint is a learner, which cannot change the membership. Run \"member leave "
                            + id + "\" with the endpoint of a voting member");
        }
        return id;
    }

    private void removeAll(List<String> names, boolean ignoreMissing) {
        MemberListResponse cluster = calls.retry("list the members", calls::members);
        List<Member> leaving = new ArrayList<>();
        for (String name : names) {
            Optional<Member> member = find(cluster, name);
            if (member.isEmpty() && !ignoreMissing) {
                throw new Failure(
                        Failure.ERROR,
                        "the cluster has no member " + name
                                + ". \"member list\" shows the members; --ignore-missing skips those that have left");
            }
            member.filter(found -> !leaving.contains(found)).ifPresent(leaving::add);
            if (member.isEmpty()) {
                invocation.error().line("Member " + name + " is not in the cluster");
            }
        }
        List<Member> remaining = cluster.getMembersList().stream()
                .filter(member -> !member.getIsLearner() && !leaving.contains(member))
                .toList();
        if (remaining.isEmpty()) {
            throw new Failure(
                    Failure.ERROR,
                    "the last voting member cannot leave, so no member was removed. Add another member first, or stop"
                            + " the members to shut the cluster down");
        }
        // Stopped members go first: while they count towards the quorum, removing a running one can be unsafe.
        List<Member> stopped = leaving.size() < 2
                ? List.of()
                : leaving.stream().filter(member -> !calls.isRunning(member)).toList();
        leaving.sort(Comparator.comparing(member -> !stopped.contains(member)));
        for (Member member : leaving) {
            String name = member.getName().isEmpty() ? Long.toHexString(member.getID()) : member.getName();
            calls.retry("remove member " + name, () -> remove(member, remaining))
                    .ifPresentOrElse(
                            response -> printer.print(MemberViews.changed(
                                    member.getID(),
                                    "removed from",
                                    response.getHeader(),
                                    response.getMembersList(),
                                    response)),
                            () -> invocation.error().line("Member " + name + " has left the cluster"));
        }
    }

    private static Optional<Member> find(MemberListResponse cluster, String name) {
        String id = name.replaceFirst("^0+", "");
        List<Member> found = cluster.getMembersList().stream()
                .filter(member -> member.getName().equals(name)
                        || Long.toHexString(member.getID()).equalsIgnoreCase(id))
                .toList();
        if (found.size() > 1) {
            throw new Failure(
                    Failure.ERROR, "several members are named " + name + ". Use an ID from \"member list\" instead");
        }
        return found.stream().findFirst();
    }

    /**
     * One attempt. A remaining member gets the request, because a member that removes itself may stop before it responds.
     *
     * @return empty if the member is already gone, for example after an attempt whose response was lost
     */
    private Optional<MemberRemoveResponse> remove(Member member, List<Member> remaining) {
        try (Contact successor = calls.connectToAny(remaining)) {
            if (successor.status().getLeader() == member.getID()) {
                transferLeadership(member, successor.status().getHeader().getMemberId());
            }
            return Optional.of(calls.call(
                    successor.server(),
                    "etcdserverpb.Cluster/MemberRemove",
                    MemberRemoveRequest.newBuilder().setID(member.getID()).build(),
                    MemberRemoveResponse.parser()));
        } catch (ServerFailure failure) {
            if (failure.is(ErrorCode.MEMBER_NOT_FOUND.text())) {
                return Optional.empty();
            }
            throw failure;
        }
    }

    private void transferLeadership(Member leader, long successor) {
        try (Contact contact = calls.connectToAny(List.of(leader))) {
            MoveLeaderResponse response = calls.call(
                    contact.server(),
                    "etcdserverpb.Maintenance/MoveLeader",
                    MoveLeaderRequest.newBuilder().setTargetID(successor).build(),
                    MoveLeaderResponse.parser());
            if (printer.is("simple")) {
                printer.print(AdministrationViews.leaderMoved(leader.getID(), successor, response));
            }
        }
    }
}

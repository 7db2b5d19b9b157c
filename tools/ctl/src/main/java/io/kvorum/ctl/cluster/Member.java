package io.kvorum.ctl.cluster;

import io.kvorum.api.etcdserverpb.MemberAddRequest;
import io.kvorum.api.etcdserverpb.MemberAddResponse;
import io.kvorum.api.etcdserverpb.MemberListRequest;
import io.kvorum.api.etcdserverpb.MemberListResponse;
import io.kvorum.api.etcdserverpb.MemberPromoteRequest;
import io.kvorum.api.etcdserverpb.MemberPromoteResponse;
import io.kvorum.api.etcdserverpb.MemberRemoveRequest;
import io.kvorum.api.etcdserverpb.MemberRemoveResponse;
import io.kvorum.api.etcdserverpb.MemberUpdateRequest;
import io.kvorum.api.etcdserverpb.MemberUpdateResponse;
import io.kvorum.cli.Action;
import io.kvorum.cli.Command;
import io.kvorum.cli.CommandLine;
import io.kvorum.cli.Failure;
import io.kvorum.cli.Flag;
import io.kvorum.cli.Invocation;
import io.kvorum.cli.text.Numbers;
import io.kvorum.cli.text.Quoted;
import io.kvorum.ctl.output.MemberViews;
import io.kvorum.ctl.session.Consistency;
import io.kvorum.ctl.session.Session;
import io.kvorum.net.UrlLists;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The {@code member} command, which manages cluster membership (T200–T226). */
public final class Member implements Action {
    public static Command command() {
        Member member = new Member();
        return new Command("member", "<subcommand>", "Manages cluster membership")
                .has(
                        new Command("add", "<memberName> [options]", "Adds a member to the cluster")
                                .with(
                                        Flag.string("peer-urls", "comma-separated peer URLs of the member"),
                                        Flag.bool("learner", "add a learner, which does not vote until it is promoted"))
                                .countsArguments()
                                .runs(member),
                        MemberLeave.command(),
                        new Command("list", "", "Lists the members")
                                .describe("Prints for each member: ID, status (started or unstarted), name, peer URLs,"
                                        + " client URLs, and whether it is a learner.")
                                .with(Flag.string(
                                        "consistency", "l", "l for a linearizable read, s for a serializable one"))
                                .runs(member),
                        new Command("promote", "<memberID>", "Promotes a learner to a voting member").runs(member),
                        new Command("remove", "<memberID>", "Removes a member from the cluster").runs(member),
                        new Command("update", "<memberID> [options]", "Updates a member's peer URLs")
                                .with(Flag.string("peer-urls", "comma-separated peer URLs of the member"))
                                .runs(member));
    }

    @Override
    public void run(CommandLine line, Invocation invocation) {
        switch (line.command().name()) {
            case "add" -> {
                add(line, invocation);
            }
            case "list" -> {
                list(line, invocation);
            }
            case "promote" -> {
                promote(line, invocation);
            }
            case "remove" -> {
                remove(line, invocation);
            }
            default -> update(line, invocation);
        }
    }

    private static void add(CommandLine line, Invocation invocation) {
        List<String> words = line.words();
        if (words.isEmpty()) {
            throw Failure.badArguments("member name not provided");
        }
        if (words.size() > 1) {
            StringBuilder message = new StringBuilder("too many arguments");
            for (String word : words) {
                if (word.toLowerCase(Locale.ROOT).startsWith("http")) {
                    message.append(", did you mean --peer-urls=").append(word);
                }
            }
            throw Failure.badArguments(message.toString());
        }
        List<String> urls = urls(line);
        try (Session session = Session.open(line, invocation)) {
            PeerUrls.check(urls);
            MemberAddResponse response = session.ask(
                    "etcdserverpb.Cluster/MemberAdd",
                    MemberAddRequest.newBuilder()
                            .addAllPeerURLs(urls)
                            .setIsLearner(line.isOn("learner"))
                            .build(),
                    MemberAddResponse.parser());
            session.print(MemberViews.added(response));
            if (session.printer().is("simple")) {
                invocation.out().print(settings(words.get(0), line.text("peer-urls"), response));
            }
        }
    }

    /** T207: the environment variables to start the new member with. */
    private static String settings(String name, String urls, MemberAddResponse response) {
        List<String> cluster = new ArrayList<>();
        for (io.kvorum.api.etcdserverpb.Member member : response.getMembersList()) {
            boolean isNew = member.getID() == response.getMember().getID();
            for (String url : member.getPeerURLsList()) {
                cluster.add((isNew ? name : member.getName()) + "=" + url);
            }
        }
        return "\nETCD_NAME=" + Quoted.quote(name) + "\nETCD_INITIAL_CLUSTER="
                + Quoted.quote(String.join(",", cluster)) + "\nETCD_INITIAL_ADVERTISE_PEER_URLS="
                + Quoted.quote(urls) + "\nETCD_INITIAL_CLUSTER_STATE=\"existing\"\n";
    }

    private static List<String> urls(CommandLine line) {
        String urls = line.text("peer-urls");
        if (urls.isEmpty()) {
            throw Failure.badArguments("member peer urls not provided");
        }
        return UrlLists.split(urls);
    }

    private static void list(CommandLine line, Invocation invocation) {
        MemberListRequest request = MemberListRequest.newBuilder()
                .setLinearizable(!Consistency.isSerializable(line))
                .build();
        try (Session session = Session.open(line, invocation)) {
            session.print(MemberViews.list(
                    session.ask("etcdserverpb.Cluster/MemberList", request, MemberListResponse.parser())));
        }
    }

    private static void promote(CommandLine line, Invocation invocation) {
        long id = id(line);
        try (Session session = Session.open(line, invocation)) {
            MemberPromoteResponse response = session.ask(
                    "etcdserverpb.Cluster/MemberPromote",
                    MemberPromoteRequest.newBuilder().setID(id).build(),
                    MemberPromoteResponse.parser());
            session.print(
                    MemberViews.changed(id, "promoted in", response.getHeader(), response.getMembersList(), response));
        }
    }

    private static void remove(CommandLine line, Invocation invocation) {
        long id = id(line);
        try (Session session = Session.open(line, invocation)) {
            MemberRemoveResponse response = session.ask(
                    "etcdserverpb.Cluster/MemberRemove",
                    MemberRemoveRequest.newBuilder().setID(id).build(),
                    MemberRemoveResponse.parser());
            session.print(
                    MemberViews.changed(id, "removed from", response.getHeader(), response.getMembersList(), response));
        }
    }

    private static void update(CommandLine line, Invocation invocation) {
        long id = id(line);
        List<String> urls = urls(line);
        try (Session session = Session.open(line, invocation)) {
            PeerUrls.check(urls);
            MemberUpdateResponse response = session.ask(
                    "etcdserverpb.Cluster/MemberUpdate",
                    MemberUpdateRequest.newBuilder()
                            .setID(id)
                            .addAllPeerURLs(urls)
                            .build(),
                    MemberUpdateResponse.parser());
            session.print(
                    MemberViews.changed(id, "updated in", response.getHeader(), response.getMembersList(), response));
        }
    }

    private static long id(CommandLine line) {
        if (line.words().size() != 1) {
            throw Failure.badArguments("member ID is not provided");
        }
        try {
            return Numbers.unsigned(line.words().get(0), 16);
        } catch (NumberFormatException wrong) {
            throw Failure.badArguments("bad member ID arg (" + wrong.getMessage() + "), expecting ID in Hex");
        }
    }
}

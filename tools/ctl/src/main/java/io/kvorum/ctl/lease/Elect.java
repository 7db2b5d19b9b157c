package io.kvorum.ctl.lease;

import io.kvorum.api.etcdserverpb.RangeResponse;
import io.kvorum.cli.Action;
import io.kvorum.cli.Command;
import io.kvorum.cli.CommandLine;
import io.kvorum.cli.Failure;
import io.kvorum.cli.Flag;
import io.kvorum.cli.Invocation;
import io.kvorum.cli.text.Text;
import io.kvorum.client.error.EtcdException;
import io.kvorum.client.recipe.Leader;
import io.kvorum.client.recipe.LeaderElection;
import io.kvorum.client.recipe.Subscription;
import io.kvorum.ctl.output.RangeView;
import io.kvorum.ctl.server.ServerFailure;
import io.kvorum.ctl.session.Session;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Campaigns in an election, or observes it (T188–T192). */
public final class Elect implements Action {
    private static final Duration TTL = Duration.ofSeconds(60);
    private static final String EXPIRED = "elect: session expired";

    public static Command command() {
        return new Command("elect", "<election-name> [proposal]", "Campaigns in a leader election, or observes it")
                .with(Flag.bool("listen", "print the current leader and every change")
                        .letter('l'))
                .countsArguments()
                .runs(new Elect());
    }

    @Override
    public void run(CommandLine line, Invocation invocation) {
        int words = line.words().size();
        if (words != 1 && words != 2) {
            throw Failure.badArguments("elect takes one election name argument and an optional proposal argument");
        }
        if (words == 1 && !line.isOn("listen")) {
            throw Failure.badArguments("no proposal argument but -l not set");
        }
        if (words == 2 && line.isOn("listen")) {
            throw Failure.badArguments("proposal given but -l is set");
        }
        byte[] name = Text.bytes(line.words().get(0));
        try (Session session = Session.open(line, invocation)) {
            try {
                if (words == 1) {
                    listen(name, session, invocation);
                } else {
                    campaign(name, Text.bytes(line.words().get(1)), session, invocation);
                }
            } catch (EtcdException failure) {
                throw session.server().failure(failure);
            }
        } catch (ServerFailure refused) {
            throw Session.failure(Failure.ERROR, refused);
        }
    }

    private static void campaign(byte[] name, byte[] proposal, Session session, Invocation invocation) {
        try (Contender self = new Contender(session, invocation, TTL)) {
            self.hold(self.acquire(
                    (client, lease) -> LeaderElection.of(client, name).campaign(proposal, lease), EXPIRED));
        }
        throw new Failure(Failure.ERROR, EXPIRED);
    }

    private static void listen(byte[] name, Session session, Invocation invocation) {
        invocation.process().onInterrupt(() -> 0);
        CompletableFuture<Void> outputFailed = new CompletableFuture<>();
        try (Subscription observer = LeaderElection.of(session.server().client(), name)
                .observe(leader -> {
                    try {
                        leader.ifPresent(current -> show(current, session, invocation));
                    } catch (RuntimeException failure) {
                        outputFailed.completeExceptionally(failure);
                    }
                })) {
            Contender.await(CompletableFuture.anyOf(observer.stopped(), outputFailed));
        }
    }

    private static void show(Leader leader, Session session, Invocation invocation) {
        session.print(new RangeView(
                RangeResponse.newBuilder()
                        .setHeader(leader.header())
                        .addKvs(leader.entry())
                        .build(),
                false));
        invocation.out().flush();
    }
}

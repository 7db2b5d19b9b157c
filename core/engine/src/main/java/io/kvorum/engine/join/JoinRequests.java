package io.kvorum.engine.join;

import io.kvorum.api.error.KvorumException;
import io.kvorum.api.etcdserverpb.Member;
import io.kvorum.engine.cluster.MembersProtocol;
import io.kvorum.engine.config.JoinPolicy;
import io.kvorum.engine.config.PeerTrust;
import io.kvorum.engine.join.JoinMessage.Declined;
import io.kvorum.engine.join.JoinMessage.Reason;
import io.kvorum.engine.join.JoinMessage.Request;
import io.kvorum.engine.membership.PeerUrls;
import io.kvorum.logging.LogFields;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.MembershipChange;
import io.kvorum.state.cluster.ClusterView;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** The leader's handling of a request, up to the addition of the learner. Confined to the apply lane. */
final class JoinRequests {

    private static final Logger LOG = LoggerFactory.getLogger(JoinRequests.class);
    private static final Duration CALLBACK_TIMEOUT = Duration.ofSeconds(5);

    private final JoinContext context;
    private final JoinCalls calls;
    private final JoinProgress progress;
    private final ReplacementHistory history;

    private boolean busy;

    JoinRequests(JoinContext context, JoinCalls calls, JoinProgress progress, ReplacementHistory history) {
        this.context = context;
        this.calls = calls;
        this.progress = progress;
        this.history = history;
    }

    void handle(Request request, Consumer<JoinMessage> respond) {
        ClusterView view = context.cluster().view();
        Optional<Member> old = view.members().stream()
                .filter(member -> member.getPeerURLsList().equals(request.peerUrls()))
                .findFirst();
        Optional<JoinMessage> response = unavailable(view, request, old)
                .or(() -> repeated(view, request, old))
                .or(() -> old.isPresent() ? checkReplacement(request, old.get()) : checkJoin(view, request))
                .or(() -> anotherInProgress(view, request));
        if (response.isPresent()) {
            respond.accept(response.get());
            return;
        }
        busy = true;
        callBack(view, request, old, outcome -> {
            busy = false;
            respond.accept(outcome);
        });
    }

    /** Checked first, so that a deposed leader with an outdated member list never refuses a request permanently. */
    private Optional<JoinMessage> unavailable(ClusterView view, Request request, Optional<Member> old) {
        if (!progress.isLeading()
                || request.clusterId() != context.config().member().clusterId()) {
            return declined(Reason.NOT_LEADER, "");
        }
        Duration window = context.config().timing().twoElectionTimeouts();
        long healthy = view.voters().stream()
                .filter(voter -> !old.equals(Optional.of(voter)))
                .filter(voter -> voter.getID() == context.self().value()
                        || context.heardFrom(voter, window).isPresent())
                .count();
        if (healthy <= view.voters().size() / 2) {
            return declined(
                    Reason.RETRY,
                    "only " + healthy + " of " + view.voters().size()
                            + " voting members are healthy, which is not a majority; start the others");
        }
        return JoinIds.superseded(view)
                .flatMap(member ->
                        declined(Reason.RETRY, "the leader is removing the replaced member " + JoinIds.idOf(member)));
    }

    private Optional<JoinMessage> repeated(ClusterView view, Request request, Optional<Member> old) {
        Optional<Member> own = old.filter(member -> JoinIds.isDerivedFrom(JoinIds.idOf(member), request.token()));
        if (own.isPresent() && own.get().getIsLearner() && own.get().getName().isEmpty()) {
            return Optional.of(new JoinMessage.Accepted(
                    JoinIds.idOf(own.get()),
                    new MembersProtocol.Members(request.clusterId(), context.self(), view.members(), view.removed())));
        }
        boolean used = view.removed().stream().anyMatch(id -> JoinIds.isDerivedFrom(id, request.token()))
                || view.members().stream()
                        .anyMatch(member -> JoinIds.isDerivedFrom(JoinIds.idOf(member), request.token()));
        return used ? declined(Reason.TOKEN_USED, "the new member ID is taken; choosing another") : Optional.empty();
    }

    private Optional<JoinMessage> checkReplacement(Request request, Member old) {
        if (!request.mayReplace() && !JoinIds.awaitsPromotion(old)) {
            return declined(
                    Reason.REFUSED,
                    "member " + JoinIds.idOf(old) + " already has the peer URLs " + request.peerUrls()
                            + "; start with --auto-rejoin to replace it");
        }
        if (history.isBackingOff(request.peerUrls())) {
            return declined(
                    Reason.RETRY,
                    "this member was replaced " + history.count(request.peerUrls())
                            + " times within an hour, so the leader delays the next replacement; check its disk");
        }
        return Optional.empty();
    }

    private Optional<JoinMessage> checkJoin(ClusterView view, Request request) {
        if (!request.mayJoin()) {
            return declined(
                    Reason.NOT_A_MEMBER,
                    "the cluster has no member with the peer URLs " + request.peerUrls()
                            + "; start with --join to add this one");
        }
        Optional<String> refusal = unauthorised(request).or(() -> conflict(view, request));
        if (refusal.isPresent()) {
            return declined(Reason.REFUSED, "the leader refused the join: " + refusal.get());
        }
        long permanentLearners = view.members().stream()
                .filter(member -> member.getIsLearner() && !JoinIds.awaitsPromotion(member))
                .count();
        if (permanentLearners >= context.config().reconfiguration().learnersMax()) {
            return declined(
                    Reason.RETRY, "the cluster has as many learners as --max-learners allows; promote or remove one");
        }
        return Optional.empty();
    }

    private Optional<String> unauthorised(Request request) {
        JoinPolicy policy = context.policy();
        if (policy.secret().isPresent()) {
            return policy.secret().get().verifies(JoinCodec.signedPart(request), request.signature())
                    ? Optional.empty()
                    : Optional.of("the join secret is missing or wrong; set the same --join-secret on all members");
        }
        if (policy.peerTrust() == PeerTrust.ANYONE) {
            return Optional.of("it has no join secret and does not verify peer certificates; set --join-secret on all"
                    + " members, or use only https peer URLs with --peer-trusted-ca-file");
        }
        return context.acceptsUsersAsPeers()
                ? Optional.of(
                        "authentication is enabled, and the peer CA also issues client certificates; on all members,"
                                + " set --peer-cert-allowed-cn, --peer-cert-allowed-hostname or --join-secret")
                : Optional.empty();
    }

    private static Optional<String> conflict(ClusterView view, Request request) {
        try {
            if (!PeerUrls.of(request.peerUrls()).equals(request.peerUrls())) {
                return Optional.of("the peer URLs are not sorted");
            }
        } catch (KvorumException malformed) {
            return Optional.of(malformed.text());
        }
        return view.members().stream()
                .filter(member -> member.getName().equals(request.name())
                        || !Collections.disjoint(member.getPeerURLsList(), request.peerUrls()))
                .findFirst()
                .map(member -> "member " + JoinIds.idOf(member) + " (" + member.getName() + ", "
                        + member.getPeerURLsList() + ") has the same name or one of the same peer URLs; change"
                        + " --name or --initial-advertise-peer-urls, or remove that member");
    }

    private Optional<JoinMessage> anotherInProgress(ClusterView view, Request request) {
        Optional<Member> other = view.members().stream()
                .filter(member -> !member.getPeerURLsList().equals(request.peerUrls()) && progress.isActive(member))
                .findFirst();
        if (other.isPresent()) {
            return declined(
                    Reason.RETRY,
                    "members are added one at a time, and " + other.get().getPeerURLsList() + " is still catching up");
        }
        return busy ? declined(Reason.RETRY, "the leader is handling another request") : Optional.empty();
    }

    private void callBack(ClusterView view, Request request, Optional<Member> old, Consumer<JoinMessage> respond) {
        List<String> urls = request.peerUrls().stream().distinct().toList();
        calls.send(urls, new JoinMessage.Verify(request.token()), CALLBACK_TIMEOUT, results -> {
            boolean verified = !results.responses().isEmpty()
                    && results.responses().values().stream().allMatch(new JoinMessage.Verified(true)::equals);
            if (verified) {
                add(view, request, old, respond);
            } else {
                respond.accept(new Declined(
                        Reason.RETRY,
                        results.responses().isEmpty()
                                ? "the leader cannot reach this member " + results.failures()
                                        + "; check --initial-advertise-peer-urls and --listen-peer-urls"
                                : "another process responds at " + urls
                                        + "; stop it, or change --initial-advertise-peer-urls"));
            }
        });
    }

    private void add(ClusterView view, Request request, Optional<Member> old, Consumer<JoinMessage> respond) {
        MemberId id = old.map(member -> JoinIds.forReplacement(request.token(), member))
                .orElseGet(() -> JoinIds.forJoin(request.token()));
        MembershipChange change =
                new MembershipChange.Add(new io.kvorum.spi.consensus.Member(id, request.peerUrls(), true));
        context.changes().submit(change, view, failure -> {
            if (failure.isPresent()) {
                respond.accept(new Declined(
                        Reason.RETRY,
                        "the leader could not add the learner: " + failure.get().text()));
                return;
            }
            LogFields.at(LOG, Level.INFO)
                    .addKeyValue("member-id", id)
                    .addKeyValue("peer-urls", request.peerUrls())
                    .log(old.map(member -> "added a learner to replace member " + JoinIds.idOf(member))
                            .orElse("added a joining member as a learner"));
            respond.accept(new Declined(Reason.RETRY, "the leader has added this member as learner " + id));
        });
    }

    private static Optional<JoinMessage> declined(Reason reason, String text) {
        return Optional.of(new Declined(reason, text));
    }
}

package io.kvorum.engine.join;

import io.kvorum.api.etcdserverpb.Member;
import io.kvorum.engine.cluster.MembersProtocol;
import io.kvorum.engine.cluster.MembersProtocol.Members;
import io.kvorum.engine.join.JoinMessage.Accepted;
import io.kvorum.engine.join.JoinMessage.Declined;
import io.kvorum.engine.join.JoinMessage.Reason;
import io.kvorum.engine.join.JoinMessage.Request;
import io.kvorum.engine.join.JoinMessage.Stage;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.spi.peer.PeerReceiver;
import io.kvorum.spi.peer.PeerTransport;
import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.runtime.NodeRuntime;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A process without usable data that finds out whether it founds a cluster, replaces a member, joins, or has to wait. It probes the other
 * processes in rounds, without a timeout.
 *
 * <p>Founding has two phases. A founder <em>agrees</em>, durably, when all others are empty or have agreed. It starts when all others
 * have agreed or one of them runs. So no founder runs while another has not agreed, and a founder that is empty while a member runs must
 * have lost its data. It is replaced, even if the cluster has no record that it ever started. A founder agrees only after another has
 * probed it, so that a second process with the same flags at another address never runs under the same ID.
 */
public final class Applicant {

    private static final Logger LOG = LoggerFactory.getLogger(Applicant.class);

    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(5);

    /** Covers the leader's callback and one membership change. */
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(15);

    private static final Duration PAUSE_STEP = Duration.ofMillis(50);
    private static final Duration PAUSE_MAX = Duration.ofSeconds(1);
    private static final Duration LOG_INTERVAL = Duration.ofMinutes(1);

    /** A contact URL may name all members, and each call reaches one of them. This many rounds must find no cluster before founding. */
    private static final int ROUNDS_BEFORE_FOUNDING = 12;

    private static final int LEARNED_URLS_MAX = 64;

    private final Application application;
    private final NodeRuntime runtime;
    private final Lane lane;
    private final JoinCalls calls;
    private final Runnable recordAgreement;
    private final Set<String> founderUrls = new TreeSet<>();
    private final Set<String> learnedUrls = new TreeSet<>();
    private final CompletableFuture<Decision> decision = new CompletableFuture<>();

    private volatile LocalData data;
    private volatile Bytes token;
    private volatile boolean probed;
    private volatile String waitingFor = "";
    private long loggedAt;
    private int pauses;
    private int roundsWithoutCluster;

    /**
     * @param peers a non-member's transport that listens on the applicant's peer URLs, not started yet; the caller closes it
     * @param recordAgreement durably records that the data is {@link LocalData.Agreed}; may block
     */
    public Applicant(Application application, NodeRuntime runtime, PeerTransport peers, Runnable recordAgreement) {
        this.application = application;
        this.runtime = runtime;
        this.lane = runtime.lane("join", 256);
        this.calls = new JoinCalls(runtime, lane, peers.channel(MembersProtocol.MEMBERS_CHANNEL));
        this.recordAgreement = recordAgreement;
        this.data = application.data();
        this.token = newToken(runtime);
        application.founders().stream()
                .flatMap(founders -> founders.membership().members().stream())
                .forEach(founder -> founderUrls.addAll(founder.peerUrls()));
        calls.channel().receive(new Responder());
    }

    /** Call it once, after the transport has started. */
    public CompletionStage<Decision> start() {
        runtime.schedule(lane, Duration.ZERO, this::probe);
        return decision.minimalCompletionStage();
    }

    /** Why it had to wait last; empty if it has not. Any thread. */
    public String waitingFor() {
        return waitingFor;
    }

    private static Bytes newToken(NodeRuntime runtime) {
        byte[] bytes = new byte[JoinMessage.TOKEN_BYTES];
        runtime.secureRandom().nextBytes(bytes);
        return Bytes.wrap(bytes);
    }

    private void probe() {
        Set<String> urls = new TreeSet<>(application.contactUrls());
        urls.addAll(founderUrls);
        urls.addAll(learnedUrls);
        application.peerUrls().forEach(urls::remove);
        calls.send(urls, new JoinMessage.Probe(), PROBE_TIMEOUT, results -> {
            Survey survey = new Survey(results);
            boolean learned = false;
            for (String url : survey.memberUrls()) {
                if (!urls.contains(url) && !application.peerUrls().contains(url)) {
                    learned |= learnedUrls.size() < LEARNED_URLS_MAX && learnedUrls.add(url);
                }
            }
            if (learned) {
                probe();
            } else {
                evaluate(survey);
            }
        });
    }

    private void evaluate(Survey survey) {
        if (data instanceof LocalData.Joining joining && survey.isRemoved(joining.id())) {
            data = new LocalData.Removed(joining.clusterId(), joining.id());
        }
        if (data instanceof LocalData.Removed removed) {
            if (!survey.isRemoved(removed.id())
                    || survey.membersAt(application.peerUrls()).stream()
                            .allMatch(member -> member.getID() == removed.id().value())) {
                decision.complete(new Decision.StayOut());
                return;
            }
            data = new LocalData.Lost(OptionalLong.of(removed.clusterId()));
        }
        List<Long> clusters = survey.clusterIds();
        if (clusters.isEmpty()) {
            withoutCluster(survey);
            return;
        }
        roundsWithoutCluster = 0;
        long clusterId = clusters.get(0);
        if (clusters.size() > 1 || ownClusterId().orElse(clusterId) != clusterId) {
            waitFor("a member of a different cluster responds (cluster IDs "
                    + clusters.stream().map(Long::toHexString).toList()
                    + "); check --initial-cluster and --join, or move this member's data directory away");
        } else if (data instanceof LocalData.Joining joining) {
            startAs(joining.id(), survey);
        } else if (mayCompleteFounding(clusterId, survey)) {
            decision.complete(new Decision.Found());
        } else {
            addedByOperator(survey).ifPresentOrElse(id -> startAs(id, survey), () -> request(clusterId, survey));
        }
    }

    private OptionalLong ownClusterId() {
        if (data instanceof LocalData.Joining joining) {
            return OptionalLong.of(joining.clusterId());
        }
        return data instanceof LocalData.Lost lost ? lost.clusterId() : OptionalLong.empty();
    }

    private void withoutCluster(Survey survey) {
        if (application.founders().isEmpty() || stage() == Stage.HAS_DATA) {
            waitFor("no running member responds " + survey.results().failures()
                    + "; start the other members, or check --initial-cluster and --join");
            return;
        }
        Founders founders = application.founders().get();
        boolean agreed = stage() == Stage.AGREED;
        Map<String, String> obstacles =
                survey.obstacles(founders, agreed ? Set.of(Stage.AGREED) : Set.of(Stage.EMPTY, Stage.AGREED));
        if (!obstacles.isEmpty()) {
            roundsWithoutCluster = 0;
            waitFor("a new cluster is founded only when every founder confirms that it has no data, and these have"
                    + " not: " + obstacles + ". Start them. If the cluster has lost its majority, start a surviving"
                    + " member once with --force-new-cluster, or restore a backup");
        } else if (agreed) {
            decision.complete(new Decision.Found());
        } else if (!probed && founders.membership().members().size() > 1) {
            waitFor("no other founder has reached this process at " + application.peerUrls()
                    + " yet. If this persists, check --initial-advertise-peer-urls and --listen-peer-urls");
        } else {
            if (founderUrls.containsAll(application.contactUrls())
                    || ++roundsWithoutCluster >= ROUNDS_BEFORE_FOUNDING) {
                recordAgreement.run();
                data = new LocalData.Agreed();
                pauses = 0;
            }
            probe();
        }
    }

    /** Only a running founder shows that all have agreed. A member that has just joined may have an empty or outdated member list. */
    private boolean mayCompleteFounding(long clusterId, Survey survey) {
        return data instanceof LocalData.Agreed
                && application
                        .founders()
                        .filter(founders -> founders.clusterId() == clusterId
                                && survey.hasResponseFrom(founders.membership())
                                && !survey.hasStarted(founders.ownId())
                                && !survey.isRemoved(founders.ownId()))
                        .isPresent();
    }

    private Optional<MemberId> addedByOperator(Survey survey) {
        if (!application.addedByOperator() || stage() != Stage.EMPTY) {
            return Optional.empty();
        }
        return survey.membersAt(application.peerUrls()).stream()
                .map(JoinIds::idOf)
                .filter(id -> JoinIds.purposeOf(id).isEmpty() && !survey.hasStarted(id) && !survey.isRemoved(id))
                .findFirst();
    }

    private void startAs(MemberId id, Survey survey) {
        survey.views().stream()
                .filter(view -> view.members().stream().anyMatch(member -> member.getID() == id.value()))
                .findFirst()
                .ifPresentOrElse(
                        view -> join(id, view),
                        () -> waitFor("no member that responds knows member " + id + " yet; start the other members"));
    }

    private void join(MemberId id, Members view) {
        List<io.kvorum.spi.consensus.Member> members =
                view.members().stream().map(Applicant::toConsensus).toList();
        decision.complete(new Decision.Join(view.clusterId(), id, new Membership(members, view.removed())));
    }

    private static io.kvorum.spi.consensus.Member toConsensus(Member member) {
        return new io.kvorum.spi.consensus.Member(
                JoinIds.idOf(member), member.getPeerURLsList(), member.getIsLearner());
    }

    private void request(long clusterId, Survey survey) {
        // A member that still has a directory never joins, so that a removal by an operator lasts.
        Request unsigned = new Request(
                clusterId,
                application.name(),
                application.peerUrls(),
                token,
                application.autoRejoin(),
                application.join() && stage() != Stage.HAS_DATA,
                Bytes.EMPTY);
        Bytes signature = application
                .secret()
                .map(secret -> secret.sign(JoinCodec.signedPart(unsigned)))
                .orElse(Bytes.EMPTY);
        Set<String> reachable = new TreeSet<>(survey.results().responses().keySet());
        reachable.removeIf(url -> !(survey.results().responses().get(url) instanceof JoinMessage.Running));
        calls.send(reachable, JoinCodec.withSignature(unsigned, signature), REQUEST_TIMEOUT, this::onResponses);
    }

    private void onResponses(JoinCalls.Results results) {
        boolean olderRelease = false;
        for (JoinMessage response : results.responses().values()) {
            if (response instanceof Accepted accepted) {
                join(accepted.id(), accepted.cluster());
                return;
            }
            if (response instanceof Declined declined && declined.reason() != Reason.NOT_LEADER) {
                onDeclined(declined);
                return;
            }
            olderRelease |= response instanceof JoinMessage.Running;
        }
        waitFor(
                olderRelease
                        ? "no leader that supports --auto-rejoin and --join responds; upgrade the other members"
                        : "the cluster has no reachable leader. Start the members that still have data. If a majority"
                                + " has lost its data, start a surviving member once with --force-new-cluster, or"
                                + " restore a backup");
    }

    private void onDeclined(Declined declined) {
        switch (declined.reason()) {
            case REFUSED -> decision.complete(new Decision.Refused(declined.text()));
            case NOT_A_MEMBER ->
                decision.complete(
                        stage() == Stage.HAS_DATA ? new Decision.StayOut() : new Decision.Refused(declined.text()));
            case TOKEN_USED -> {
                token = newToken(runtime);
                waitFor(declined.text());
            }
            case RETRY, NOT_LEADER -> waitFor(declined.text());
        }
    }

    private void waitFor(String reason) {
        long now = runtime.clock().nanoseconds();
        if (!reason.equals(waitingFor) || now - loggedAt >= LOG_INTERVAL.toNanos()) {
            LOG.info("waiting to enter the cluster: {}", reason);
            loggedAt = now;
        }
        waitingFor = reason;
        Duration pause = PAUSE_STEP.multipliedBy(++pauses);
        runtime.schedule(lane, pause.compareTo(PAUSE_MAX) < 0 ? pause : PAUSE_MAX, this::probe);
    }

    private Stage stage() {
        LocalData now = data;
        if (now instanceof LocalData.Empty) {
            return Stage.EMPTY;
        }
        return now instanceof LocalData.Agreed ? Stage.AGREED : Stage.HAS_DATA;
    }

    /** Runs on the transport's threads. */
    private final class Responder implements PeerReceiver {

        @Override
        public void onMessage(MemberId from, Bytes message) {
            // This channel carries only calls.
        }

        @Override
        public CompletionStage<Bytes> onCall(Optional<MemberId> from, Bytes request) {
            if (request.isEmpty()) {
                return CompletableFuture.failedFuture(new IllegalStateException("this process is not a member yet"));
            }
            return CompletableFuture.completedFuture(request)
                    .thenApply(bytes -> JoinCodec.encode(respond(JoinCodec.decodeRequest(bytes))));
        }

        private JoinMessage respond(JoinMessage request) {
            if (request instanceof JoinMessage.Verify verify) {
                return new JoinMessage.Verified(MessageDigest.isEqual(
                        token.toByteArray(), verify.token().toByteArray()));
            }
            probed = true;
            return new JoinMessage.Waiting(
                    stage(), application.founders().map(Founders::clusterId).orElse(0L));
        }
    }
}

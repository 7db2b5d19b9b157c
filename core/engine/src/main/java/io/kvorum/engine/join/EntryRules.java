package io.kvorum.engine.join;

import io.kvorum.engine.cluster.MembersProtocol.Members;
import io.kvorum.engine.cluster.PeerHistory;
import io.kvorum.engine.join.JoinMessage.Stage;
import io.kvorum.spi.MemberId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Decides the next step of an {@link Applicant}, as a pure function of its settings, its data and one round of responses.
 *
 * <p>Founding has two phases. A founder <em>agrees</em>, durably, when every listed address is empty or has agreed. It starts when all
 * other founders have agreed or one of them runs. So no founder runs while another has not agreed, and a founder that is empty while a
 * member runs must have lost its data. It is replaced, even if the cluster has no record that it ever started. A founder that lists other
 * addresses agrees only after it has been probed, so that a second process with its flags at another address never runs under its ID.
 *
 * @param data the application's data, or what has become of it
 * @param clusterExists see {@link ClusterEvidence#confirmExistence}
 * @param probed whether another process has reached this one
 * @param listened whether it has listened long enough for an invitation to arrive
 */
record EntryRules(
        Application application,
        LocalData data,
        Survey survey,
        boolean clusterExists,
        boolean probed,
        boolean listened) {

    private static final String LISTENING = "checking whether members of an existing cluster call this address";

    sealed interface Step {}

    record Conclude(Decision decision) implements Step {}

    /** Record the agreement to found the cluster. */
    record Agree() implements Step {}

    /** Ask the leader for an ID. */
    record Ask(long clusterId) implements Step {}

    /** The removed member has a successor at its address, so the directory is from before a replacement. */
    record Obsolete(long clusterId) implements Step {}

    /** @param withoutMajority whether the wait may be due to a lost majority */
    record Wait(String reason, boolean withoutMajority) implements Step {
        Wait(String reason) {
            this(reason, false);
        }
    }

    Step decide() {
        if (data instanceof LocalData.ToBeRestored) {
            return beforeRestore(application.founders().orElseThrow());
        }
        if (data instanceof LocalData.Joining joining && survey.isRemoved(joining.id())) {
            return afterRemoval(joining.clusterId(), joining.id());
        }
        if (data instanceof LocalData.Removed removed) {
            return afterRemoval(removed.clusterId(), removed.id());
        }
        List<Long> clusters = survey.clusterIds();
        if (clusters.isEmpty()) {
            return withoutCluster();
        }
        long clusterId = clusters.get(0);
        if (clusters.size() > 1 || clusterIdOf(data).orElse(clusterId) != clusterId) {
            return new Wait("a member of a different cluster responds (cluster IDs "
                    + clusters.stream().map(Long::toHexString).toList()
                    + "); check --initial-cluster and --join, or move this member's data directory away");
        }
        if (data instanceof LocalData.Joining joining) {
            return startAs(joining.id());
        }
        if (mayCompleteFounding(clusterId)) {
            return new Conclude(new Decision.Found());
        }
        return addedByOperator().map(this::startAs).orElseGet(() -> new Ask(clusterId));
    }

    static OptionalLong clusterIdOf(LocalData data) {
        if (data instanceof LocalData.Joining joining) {
            return OptionalLong.of(joining.clusterId());
        }
        if (data instanceof LocalData.Removed removed) {
            return OptionalLong.of(removed.clusterId());
        }
        return data instanceof LocalData.Lost lost ? lost.clusterId() : OptionalLong.empty();
    }

    private Step afterRemoval(long clusterId, MemberId id) {
        if (!survey.isRemoved(id)) {
            return listened ? new Conclude(new Decision.StayOut()) : new Wait(LISTENING);
        }
        return survey.membersAt(application.peerUrls()).stream().allMatch(member -> member.getID() == id.value())
                ? new Conclude(new Decision.StayOut())
                : new Obsolete(clusterId);
    }

    private Step withoutCluster() {
        if (survey.isEmpty() && !listened) {
            return new Wait(LISTENING);
        }
        if (survey.isEmpty() && data instanceof LocalData.Lost) {
            return new Conclude(new Decision.NoOtherMember());
        }
        boolean exists = application.existing() || clusterExists || data.isOfExistingCluster();
        if (!exists && application.founders().isEmpty() && !application.join()) {
            return withUnlistedAddress();
        }
        if (exists || application.founders().isEmpty()) {
            String advice = data instanceof LocalData.Empty && exists
                    ? ". This member has no data and must not found the cluster again: check that its volume is mounted, and"
                            + " start any other members"
                    : ". Start the other members, or check --initial-cluster and --join";
            return new Wait(
                    "no running member responds" + (survey.isEmpty() ? "" : " " + survey.describe()) + advice, exists);
        }
        Founders founders = application.founders().get();
        boolean agreed = data instanceof LocalData.Agreed;
        Map<String, String> obstacles =
                survey.obstacles(founders, agreed ? Set.of(Stage.AGREED) : Set.of(Stage.EMPTY, Stage.AGREED));
        if (!obstacles.isEmpty()) {
            return new Wait("a new cluster is founded only when every address in --initial-cluster and --join confirms"
                    + " that it has no data, and these have not: " + obstacles + ". Start those members. If this"
                    + " member should have data, check that its volume is mounted");
        }
        if (agreed) {
            return new Conclude(new Decision.Found());
        }
        if (!probed && !survey.isEmpty()) {
            return new Wait("no other member has reached this process at " + application.peerUrls()
                    + " yet. If this persists, check --initial-advertise-peer-urls, --listen-peer-urls, and --join on the"
                    + " other members");
        }
        return new Agree();
    }

    /** Either the member has moved and its cluster is down, or a founder's settings are wrong. */
    private Step withUnlistedAddress() {
        String mismatch = "--initial-advertise-peer-urls has " + String.join(",", application.peerUrls())
                + " but missing from --initial-cluster for " + application.name()
                + ". To found a cluster, make the two settings agree. If this member has moved, start the other members";
        return listened && survey.confirmsNoData()
                ? refuse(mismatch)
                : new Wait("no running member responds, and " + mismatch);
    }

    /** Only a running founder shows that all have agreed. A member that has just joined may have an empty or outdated member list. */
    private boolean mayCompleteFounding(long clusterId) {
        return data instanceof LocalData.Agreed
                && application
                        .founders()
                        .filter(founders -> founders.clusterId() == clusterId
                                && survey.hasResponseFrom(founders.membership())
                                && !survey.hasStarted(founders.ownId())
                                && !survey.isRemoved(founders.ownId()))
                        .isPresent();
    }

    /** A founder may have voted before the cluster recorded its start, so its ID is never taken this way. */
    private Optional<MemberId> addedByOperator() {
        if (!application.existing() || !(data instanceof LocalData.Empty)) {
            return Optional.empty();
        }
        return survey.membersAt(application.peerUrls()).stream()
                .map(JoinIds::idOf)
                .filter(id -> !application.founders().map(Founders::ownId).equals(Optional.of(id)))
                .filter(id -> JoinIds.purposeOf(id).isEmpty() && !survey.hasStarted(id) && !survey.isRemoved(id))
                .findFirst();
    }

    private Step startAs(MemberId id) {
        return survey.views().stream()
                .filter(view -> view.find(id).isPresent())
                .findFirst()
                .<Step>map(view -> new Conclude(join(id, view)))
                .orElseGet(
                        () -> new Wait("no member that responds knows member " + id + " yet; start the other members"));
    }

    static Decision join(MemberId id, Members view) {
        return new Decision.Join(view.clusterId(), id, view.membership());
    }

    /** A restore would bring old data back under an ID that has voted since, so every other founder must rule that out. */
    private Step beforeRestore(Founders founders) {
        MemberId id = founders.ownId();
        for (PeerHistory peer : survey.peers().toList()) {
            if (peer.list().find(id).isEmpty() && !peer.list().members().isEmpty()) {
                return refuse("the other members already form a cluster without " + application.name()
                        + "; add it with \"kvorumctl member add\" and start it with --initial-cluster-state=existing");
            }
            if (peer.list().hasStarted(id)) {
                return refuse("member " + application.name() + " has already run in this cluster and must not return"
                        + " with old or no data; it has to be replaced");
            }
        }
        List<String> missing = founders.membership().members().stream()
                .filter(founder -> !founder.id().equals(id) && !survey.lists(founder.peerUrls(), id))
                .flatMap(founder -> founder.peerUrls().stream())
                .toList();
        return missing.isEmpty()
                ? new Conclude(new Decision.Found())
                : new Wait("waiting for the other founding members: peer-urls=" + missing);
    }

    private static Step refuse(String message) {
        return new Conclude(new Decision.Refused(message));
    }
}

package io.kvorum.engine.join;

import io.kvorum.api.etcdserverpb.Member;
import io.kvorum.engine.cluster.History;
import io.kvorum.engine.cluster.MembersProtocol.Members;
import io.kvorum.engine.cluster.PeerHistory;
import io.kvorum.engine.join.JoinMessage.Running;
import io.kvorum.engine.join.JoinMessage.Stage;
import io.kvorum.engine.join.JoinMessage.Waiting;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.Membership;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The responses to one round of an applicant's probes. */
record Survey(JoinCalls.Results results) {

    /** Whether there was no address to probe. */
    boolean isEmpty() {
        return results.responses().isEmpty() && results.failures().isEmpty();
    }

    /** Whether every probed address has confirmed that it has no data. */
    boolean confirmsNoData() {
        return results.failures().isEmpty()
                && results.responses().values().stream()
                        .allMatch(response -> response instanceof Waiting waiting && waiting.stage() != Stage.HAS_DATA);
    }

    /** This survey, plus the earlier responses of the URLs that did not respond in it. */
    Survey after(Survey earlier) {
        Map<String, JoinMessage> responses = new TreeMap<>(earlier.results.responses());
        responses.putAll(results.responses());
        return new Survey(new JoinCalls.Results(responses, results.failures()));
    }

    /** Why each URL has no running member. */
    Map<String, String> describe() {
        Map<String, String> reasons = new TreeMap<>(results.failures());
        results.responses().keySet().forEach(url -> reasons.put(url, "it is waiting to enter a cluster too"));
        return reasons;
    }

    /** The URLs of the running members. */
    Set<String> runningUrls() {
        Set<String> urls = new TreeSet<>(results.responses().keySet());
        urls.removeIf(url -> peerAt(url).filter(Survey::isRunning).isEmpty());
        return urls;
    }

    /** Whether a process at one of these URLs has this ID in its member list. */
    boolean lists(List<String> urls, MemberId id) {
        return urls.stream()
                .anyMatch(
                        url -> peerAt(url).flatMap(peer -> peer.list().find(id)).isPresent());
    }

    /** The response of a member, or of a founder that waits to be restored. */
    Optional<PeerHistory> peerAt(String url) {
        return results.responses().get(url) instanceof Running running ? Optional.of(running.peer()) : Optional.empty();
    }

    Stream<PeerHistory> peers() {
        return results.responses().keySet().stream().flatMap(url -> peerAt(url).stream());
    }

    private static boolean isRunning(PeerHistory peer) {
        return !(peer.history() instanceof History.WaitingToFound);
    }

    /** The member list of each running member that responded. */
    List<Members> views() {
        return peers().filter(Survey::isRunning).map(PeerHistory::list).toList();
    }

    List<Long> clusterIds() {
        return views().stream().map(Members::clusterId).distinct().toList();
    }

    /** The entries of all member lists. */
    List<Member> members() {
        return views().stream().flatMap(view -> view.members().stream()).toList();
    }

    List<Member> membersAt(List<String> peerUrls) {
        return members().stream()
                .filter(member -> member.getPeerURLsList().equals(peerUrls))
                .toList();
    }

    boolean hasResponseFrom(Membership membership) {
        return views().stream()
                .anyMatch(view -> membership.find(view.answering()).isPresent());
    }

    boolean isRemoved(MemberId id) {
        return views().stream().anyMatch(view -> view.removed().contains(id));
    }

    boolean hasStarted(MemberId id) {
        return members().stream()
                .anyMatch(member ->
                        member.getID() == id.value() && !member.getName().isEmpty());
    }

    /**
     * The reasons why the founders cannot take the next step, by URL; empty if they can. Every probed address must respond: members that
     * joined later may be the only ones that still have data.
     *
     * @param stages one of which every other founder must report
     */
    Map<String, String> obstacles(Founders founders, Set<Stage> stages) {
        Map<String, String> obstacles = new TreeMap<>(results.failures());
        for (io.kvorum.spi.consensus.Member founder : founders.membership().members()) {
            boolean confirms = founder.id().equals(founders.ownId())
                    || founder.peerUrls().stream()
                            .anyMatch(url -> results.responses().get(url) instanceof Waiting waiting
                                    && waiting.foundingClusterId() == founders.clusterId()
                                    && stages.contains(waiting.stage()));
            if (confirms) {
                founder.peerUrls().forEach(obstacles::remove); // One of a founder's URLs is enough.
            } else {
                String url = founder.peerUrls().get(0);
                obstacles.put(url, obstacle(url, founders));
            }
        }
        results.responses().forEach((url, response) -> {
            if (!(response instanceof Waiting waiting)) {
                obstacles.put(
                        url, response instanceof Running ? "it waits to restore a backup" : "unexpected response");
            } else if (waiting.stage() == Stage.HAS_DATA) {
                obstacles.put(url, "it has data of an existing cluster, or has seen one");
            }
        });
        return obstacles;
    }

    private String obstacle(String url, Founders founders) {
        if (results.responses().get(url) instanceof Waiting waiting) {
            return waiting.foundingClusterId() == founders.clusterId()
                    ? "it has not heard from all founders yet"
                    : "it has a different --initial-cluster, --initial-cluster-token or --initial-cluster-state";
        }
        return results.failures().getOrDefault(url, "unexpected response");
    }
}

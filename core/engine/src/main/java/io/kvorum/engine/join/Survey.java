package io.kvorum.engine.join;

import io.kvorum.api.etcdserverpb.Member;
import io.kvorum.engine.cluster.MembersProtocol.Members;
import io.kvorum.engine.join.JoinMessage.Running;
import io.kvorum.engine.join.JoinMessage.Stage;
import io.kvorum.engine.join.JoinMessage.Waiting;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.Membership;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The responses to one round of an applicant's probes. */
record Survey(JoinCalls.Results results) {

    /** The member list of each running member that responded. */
    List<Members> views() {
        return results.responses().values().stream()
                .filter(Running.class::isInstance)
                .map(response -> ((Running) response).cluster())
                .toList();
    }

    List<Long> clusterIds() {
        return views().stream().map(Members::clusterId).distinct().toList();
    }

    /** The entries of all member lists. */
    List<Member> members() {
        return views().stream().flatMap(view -> view.members().stream()).toList();
    }

    Set<String> memberUrls() {
        Set<String> urls = new TreeSet<>();
        members().forEach(member -> urls.addAll(member.getPeerURLsList()));
        return urls;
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
     * The reasons why the founders cannot take the next step, by URL; empty if they can.
     *
     * @param stages one of which every other founder must report
     */
    Map<String, String> obstacles(Founders founders, Set<Stage> stages) {
        Map<String, String> obstacles = new TreeMap<>();
        results.responses().forEach((url, response) -> {
            if (response instanceof Waiting waiting && waiting.stage() == Stage.HAS_DATA) {
                obstacles.put(url, "it has data of an existing cluster");
            }
        });
        for (io.kvorum.spi.consensus.Member founder : founders.membership().members()) {
            boolean confirms = founder.id().equals(founders.ownId())
                    || founder.peerUrls().stream()
                            .anyMatch(url -> results.responses().get(url) instanceof Waiting waiting
                                    && waiting.foundingClusterId() == founders.clusterId()
                                    && stages.contains(waiting.stage()));
            if (!confirms) {
                String url = founder.peerUrls().get(0);
                obstacles.putIfAbsent(url, obstacle(url, founders));
            }
        }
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

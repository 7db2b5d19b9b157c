package io.kvorum.simulation.links;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.answer.PutAnswer;
import io.kvorum.api.answer.RangeAnswer;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.simulation.node.NodeWatch;
import io.kvorum.simulation.node.Parts;
import io.kvorum.simulation.node.SimulatedNode;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.Bootstrap;
import io.kvorum.spi.consensus.ConsensusStatus;
import io.kvorum.spi.consensus.Member;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.tck.sim.Simulation;
import io.kvorum.tck.sim.network.SimulatedNetwork;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/** A simulated cluster whose members are numbered from its first leader on. */
final class FiveMembers {
    /** Longer than the request timeout. */
    private static final Duration RESPONSE_LIMIT = Duration.ofSeconds(10);

    private static final ByteString KEY = ByteString.copyFromUtf8("key");

    private final Simulation simulation;
    private final SimulatedNetwork network;
    private final List<SimulatedNode> nodes = new ArrayList<>();
    private long acknowledgedRevision;

    FiveMembers(long seed, Parts parts) {
        simulation = new Simulation(seed);
        network = new SimulatedNetwork(simulation);
        List<Member> founders = LinkPattern.members()
                .mapToObj(member -> SimulatedNode.founder(new MemberId(member + 1)))
                .toList();
        Bootstrap bootstrap = new Bootstrap.New(new Membership(founders, List.of()));
        for (Member founder : founders) {
            nodes.add(new SimulatedNode(simulation, network, parts, founder, bootstrap, NodeWatch.NONE));
        }
        nodes.forEach(SimulatedNode::start);
        assertThat(simulation.runUntil(() -> nodes.stream().allMatch(SimulatedNode::isServing), RESPONSE_LIMIT))
                .as("the cluster starts")
                .isTrue();
        // The leader's own first writes reach every log.
        runFor(Duration.ofSeconds(2));
        Collections.rotate(nodes, -leaders().get(0));
    }

    void connect(LinkPattern pattern) {
        network.heal();
        LinkPattern.members()
                .forEach(from -> LinkPattern.members()
                        .filter(to -> !pattern.connects(from, to))
                        .forEach(to ->
                                network.cut(nodes.get(from).id(), nodes.get(to).id())));
    }

    void isolate(int member) {
        network.isolate(nodes.get(member).id());
    }

    void heal() {
        network.heal();
    }

    void runFor(Duration duration) {
        simulation.runFor(duration);
    }

    List<Integer> leaders() {
        return LinkPattern.members()
                .filter(member -> nodes.get(member).consensus().status().role() == ConsensusStatus.Role.LEADER)
                .boxed()
                .toList();
    }

    List<Long> terms() {
        return nodes.stream().map(node -> node.consensus().status().term()).toList();
    }

    /** Sends a write to the first leader, and does not wait for the response. */
    void startWrite() {
        Reply<PutAnswer> reply = Reply.of(this::acknowledged, failure -> {});
        nodes.get(0).services().call(RequestContext.background(Runnable::run), put(), reply);
    }

    /** Sends a write to every member, and returns those that acknowledge it. */
    Set<Integer> write() {
        return callAll(put(), (Integer member, PutAnswer answer) -> acknowledged(answer));
    }

    /** Sends a linearizable read to every member, and returns those that serve it. None may miss a write. */
    Set<Integer> read() {
        long required = acknowledgedRevision;
        Set<Integer> stale = new TreeSet<>();
        Set<Integer> served =
                callAll(RangeRequest.newBuilder().setKey(KEY).build(), (Integer member, RangeAnswer answer) -> {
                    if (answer.header().revision() < required) {
                        stale.add(member);
                    }
                });
        assertThat(stale).as("members that served a stale read").isEmpty();
        return served;
    }

    private void acknowledged(PutAnswer answer) {
        acknowledgedRevision = Math.max(acknowledgedRevision, answer.header().revision());
    }

    private static PutRequest put() {
        return PutRequest.newBuilder().setKey(KEY).build();
    }

    private <A> Set<Integer> callAll(Message request, BiConsumer<Integer, A> onSuccess) {
        Set<Integer> served = new TreeSet<>();
        Set<Integer> failed = new TreeSet<>();
        LinkPattern.members().forEach(member -> {
            Reply<A> reply = Reply.of(
                    answer -> {
                        served.add(member);
                        onSuccess.accept(member, answer);
                    },
                    failure -> failed.add(member));
            nodes.get(member).services().call(RequestContext.background(Runnable::run), request, reply);
        });
        assertThat(simulation.runUntil(() -> served.size() + failed.size() == nodes.size(), RESPONSE_LIMIT))
                .as("every member responds, with a result or an error")
                .isTrue();
        return served;
    }
}

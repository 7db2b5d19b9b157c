package io.kvorum.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.etcdserverpb.PutRequest;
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
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/** A simulated cluster that is serving. The first member is the first leader. */
final class ThreeMembers {
    final Simulation simulation;
    final SimulatedNetwork network;
    final List<SimulatedNode> nodes = new ArrayList<>();

    ThreeMembers(long seed, Parts parts) {
        this(seed, parts, node -> {});
    }

    ThreeMembers(long seed, Parts parts, Consumer<SimulatedNode> beforeStart) {
        simulation = new Simulation(seed);
        network = new SimulatedNetwork(simulation);
        List<Member> founders = LongStream.rangeClosed(1, 3)
                .mapToObj(id -> SimulatedNode.founder(new MemberId(id)))
                .toList();
        Bootstrap bootstrap = new Bootstrap.New(new Membership(founders, List.of()));
        founders.forEach(founder ->
                nodes.add(new SimulatedNode(simulation, network, parts, founder, bootstrap, NodeWatch.NONE)));
        nodes.forEach(beforeStart.andThen(SimulatedNode::start));
        assertThat(simulation.runUntil(() -> nodes.stream().allMatch(SimulatedNode::isServing), Duration.ofSeconds(10)))
                .isTrue();
        simulation.runFor(Duration.ofSeconds(2));
        Collections.rotate(nodes, -leader());
    }

    /** The leader's position among the nodes, or -1. */
    int leader() {
        return nodes.stream()
                .map(node -> node.consensus().status().role())
                .toList()
                .indexOf(ConsensusStatus.Role.LEADER);
    }

    long term() {
        return nodes.stream()
                .mapToLong(node -> node.consensus().status().term())
                .max()
                .orElseThrow();
    }

    /** Sends a request, without running the simulation. */
    <A> CompletableFuture<A> send(int node, Message request) {
        CompletableFuture<A> response = new CompletableFuture<>();
        nodes.get(node)
                .services()
                .call(
                        RequestContext.background(Runnable::run),
                        request,
                        Reply.<A>of(response::complete, response::completeExceptionally));
        return response;
    }

    /** Runs the simulation until the request has succeeded. */
    @SuppressWarnings("TypeParameterUnusedInFormals") // the request determines the type, as in Services.call
    <A> A call(int node, Message request) {
        CompletableFuture<A> response = send(node, request);
        assertThat(simulation.runUntil(response::isDone, Duration.ofSeconds(10)))
                .isTrue();
        return response.join();
    }

    static PutRequest put(int valueBytes) {
        return PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("key"))
                .setValue(ByteString.copyFrom(new byte[valueBytes]))
                .build();
    }
}

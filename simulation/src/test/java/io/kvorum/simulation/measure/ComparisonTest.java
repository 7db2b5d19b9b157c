package io.kvorum.simulation.measure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.within;

import io.kvorum.raft.RaftPlugin;
import io.kvorum.simulation.DefaultParts;
import io.kvorum.simulation.node.Parts;
import io.kvorum.simulation.part.ConsensusDecorator;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.consensus.Consensus;
import io.kvorum.spi.consensus.ConsensusContext;
import io.kvorum.spi.consensus.ConsensusFactory;
import io.kvorum.spi.consensus.ProposalFailure;
import io.kvorum.spi.consensus.ProposalKind;
import io.kvorum.spi.peer.PeerChannel;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The expected figures are calculated from the scenario and the protocol. */
@Tag("slow")
final class ComparisonTest {
    private static final Parts RAFT = DefaultParts.raft().withConsensusSettings(Map.of());
    private static final String LOCAL = "site a 3; rtt a a 10 ms; sync 1 ms; ";

    private static Scenario scenario(String statements) {
        return Scenario.parse(statements.replace(';', '\n'));
    }

    private static List<String> cells(Scenario scenario) {
        return Comparison.measure(scenario, "raft", RAFT).stream()
                .map(row -> row.cells().get(0))
                .toList();
    }

    private static List<Double> failovers(String statements) {
        Scenario scenario = scenario(statements);
        return new Failovers(scenario, new MeasuredCluster(1, scenario, RAFT)).measure();
    }

    @Test
    void oneMemberWaitsOnlyForItsSync() {
        assertThat(cells(scenario("site a 1; sync 3 ms")))
                .containsExactly("3.0 ms", "0.0 ms", "0.0", "0.0", "1.0", "0.0");
    }

    @Test
    void theCostOfAWriteFollowsFromRaftsMessages() {
        assertThat(cells(scenario("site a 5; rtt a a 0 ms")))
                .endsWith(
                        // For each of four followers: the entry, its acknowledgement, and the commit index.
                        "12.0",
                        // These have 38 + 13 + 294 (the command), 18 and 38 bytes.
                        "1604.0",
                        "5.0",
                        // Ten heartbeats to each follower, and their responses.
                        "80.0");
    }

    @Test
    void fiveMembersInThreeSites() {
        Comparison comparison = Comparison.withRaft(Scenario.threeSites(5), "again", RAFT);

        assertThat(comparison.rows())
                .allSatisfy(row ->
                        assertThat(row.values().get(1)).isEqualTo(row.values().get(0)));
        assertThat(comparison.rows())
                .extracting(row -> row.cells().get(0))
                .startsWith(
                        // The third copy is in the west: 60 ms and a sync. Other sites add their round trip to the
                        // leader.
                        "62.0 ms",
                        "122.0 ms",
                        "142.0 ms",
                        // The same without the sync.
                        "60.0 ms",
                        "120.0 ms",
                        "140.0 ms");
        // Raft probes a follower whose response to a heartbeat (every 100 ms) overtakes the sync of an entry.
        double probes = 4 * 2.0 / 100;
        assertThat(comparison.rows().get(6).values().get(0)).hasValueCloseTo(4 * 3 + 2 * probes, within(0.2));
        assertThat(comparison.toMarkdown())
                .containsPattern("\\| commit latency in west +\\| +122.0 ms \\| +122.0 ms \\|");
    }

    @Test
    void aFollowerOfThreeReadsInOneRoundTrip() {
        assertThat(cells(scenario("site a 1; site b 2; rtt a b 40 ms")))
                .startsWith("40.0 ms", "80.0 ms", "40.0 ms", "40.0 ms");
    }

    @Test
    void aSlowNetworkNeedsNoMoreMessages() {
        Comparison.Row messages = Comparison.measure(scenario("site a 5; rtt a a 200 ms"), "raft", RAFT)
                .get(2);

        assertThat(messages.values().get(0)).hasValueCloseTo(12.0, within(0.5));
    }

    @Test
    void countsEveryMessageAndByteOfTheConsensus() {
        Parts chatty = Parts.of(new Announcing(), Map.of());
        Comparison comparison = Comparison.withRaft(scenario(LOCAL), "chatty", chatty);

        assertThat(comparison.rows())
                .extracting(row -> Math.round(
                        row.values().get(1).orElseThrow() - row.values().get(0).orElseThrow()))
                .containsExactly(0L, 0L, 1L, 100L, 0L, 0L);
    }

    /** Sends one more message of 100 bytes for each proposal. */
    private static final class Announcing implements ConsensusFactory {
        private static final ConsensusFactory PLAIN =
                new RaftPlugin().consensusFactories().get(0);

        @Override
        public String name() {
            return "announcing";
        }

        @Override
        public Set<Part> uses() {
            return PLAIN.uses();
        }

        @Override
        public Consensus create(Config config, ConsensusContext context) {
            return new ConsensusDecorator(PLAIN.create(Config.defaults(PLAIN.configKeys()), context)) {
                @Override
                public void propose(Bytes command, ProposalKind kind, Consumer<ProposalFailure> onFailure) {
                    context.peers()
                            .channel("news")
                            .send(new MemberId(2), PeerChannel.Urgency.BULK, Bytes.wrap(new byte[100]));
                    super.propose(command, kind, onFailure);
                }
            };
        }
    }

    @ParameterizedTest
    @CsvSource({
        // An ordinary write: a round trip and a sync.
        "crash member 3 at 1 s, 11, 11.001",
        "pause the leader at 1 s for 300 ms, 311, 311.001",
        // The shorter pause does not end the longer one.
        "pause member 1 at 1 s for 100 ms; pause site a at 1 s for 300 ms, 311, 311.001",
        // Members of an isolated site still reach each other.
        "isolate site a at 1 s, 11, 11.001",
        // Detection takes 15 ms; pre-vote, vote and append take a round trip each, and up to two syncs.
        "kill the leader at 1 s, 45, 65",
        // The election timeout runs from the last heartbeat, up to 100 ms before the fault.
        "crash the leader at 1 s, 930, 1300",
        "isolate the leader at 1 s, 930, 1300",
        "crash site a at 1 s for 5 s, 5030, 7100",
        "crash member 2 at 1 s; crash member 3 at 1 s, Infinity, Infinity"
    })
    void failoverTimes(String faults, double least, double most) {
        assertThat(failovers(LOCAL + faults))
                .isNotEmpty()
                .allSatisfy(time -> assertThat(time).isBetween(least, most));
    }

    @Test
    void whatCannotBeMeasuredIsAnError() {
        assertThatIllegalStateException()
                .isThrownBy(() -> cells(scenario("site a 3; rtt a a 60 s")))
                .withMessageContaining("cannot measure raft: the members did not start serving");
        assertThatIllegalStateException()
                .isThrownBy(() -> failovers(LOCAL + "crash site a at 1 s; kill the leader at 2 s"))
                .withMessageContaining("no leader for 'kill the leader at 2 s'");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "; # nothing | has no members",
                "site a 0 | at least one member",
                "site a 4; site b 4 | at most 7",
                "site a 1; site a 1 | line 2 (site a 1): the site is given twice",
                "site a 1; site b 1 | such as: rtt a b",
                "site a 1; rtt a b 1 ms | unknown site b",
                "site a 1; site b 1; rtt a b 1ms; rtt b a 2ms | given twice",
                "site a 1; sync 2 | is not a time",
                "site a 1; sync -2 ms | is not a time",
                "site a 1; sync 1 s; sync 2 s | given twice",
                "site a 1; sync 99999999999999999999 s | at most 600 s",
                "site a 3; crash member 0 at 1 s | members 1 to 3",
                "site a 3; crash member 4 at 1 s | members 1 to 3",
                "site a 3; crash site b at 1 s | unknown site b",
                "site a 3; crash the leader | expected"
            })
    void invalidScenariosAreExplained(String statements, String error) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> scenario(statements))
                .withMessageContaining(error);
    }
}

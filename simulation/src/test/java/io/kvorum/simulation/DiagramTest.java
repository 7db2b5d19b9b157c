package io.kvorum.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.simulation.node.Parts;
import io.kvorum.simulation.part.ConsensusDecorator;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.wal.WalDecorator;
import io.kvorum.tck.sim.Simulation;
import io.kvorum.tck.sim.disk.CrashLoss;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Element;
import org.xml.sax.InputSource;
import picocli.CommandLine;

final class DiagramTest {
    private static final Duration SECOND = Duration.ofSeconds(1);

    /** Members whose log never syncs. */
    public static final class Unsynced implements Supplier<Parts> {
        @Override
        public Parts get() {
            return WrongParts.wal(log -> new WalDecorator(log) {
                @Override
                public long sync() {
                    return appendedLsn();
                }
            });
        }
    }

    @Test
    void aFailingSeedShowsItsMessagesFaultsAndViolation() throws Exception {
        SimulationSettings settings = SimulationSettings.of(3, new Unsynced().get());
        ClusterRun.Result result = new ClusterRun(1, settings).run();

        for (String text :
                List.of(result.trace(), parse(result.diagram().orElseThrow()).getTextContent())) {
            assertThat(text)
                    .containsPattern("\\d -> \\d VoteRequest")
                    .contains("fault: ", " leads term ", result.violations().get(0));
        }
        assertThat(new ClusterRun(1, settings).run().diagram()).isEqualTo(result.diagram());
    }

    @Test
    void aLostEntryIsShownFromItsAppendToItsLoss() throws Exception {
        FaultPlan plan =
                new FaultPlan(List.of(new FaultPlan.Event(SECOND, new Fault.CrashAll(CrashLoss.ALL_UNSYNCED, SECOND))));
        Parts syncsOnlyAtFirst = WrongParts.wal(log -> new WalDecorator(log) {
            @Override
            public long sync() {
                return appendedLsn() < 60 ? super.sync() : appendedLsn();
            }
        });

        ClusterRun.Result result = new ClusterRun(
                        2,
                        SimulationSettings.of(3, syncsOnlyAtFirst.withConsensusSettings(Map.of()))
                                .withoutMembershipChanges(),
                        plan)
                .run();

        assertThat(parse(result.diagram().orElseThrow()).getTextContent())
                .containsSubsequence(
                        " appends entr",
                        "AppendAccepted",
                        " commits entr",
                        "CrashAll",
                        " has restarted without entr",
                        "VIOLATION");
    }

    @Test
    void aStaleReadIsShownWhenItHappens() {
        Parts localReads = WrongParts.consensus((consensus, context) -> new ConsensusDecorator(consensus) {
            @Override
            public CompletionStage<Long> readIndex() {
                return CompletableFuture.completedFuture(status().commitIndex());
            }
        });

        ClusterRun.Result result = new ClusterRun(1, SimulationSettings.of(3, localReads)).run();

        assertThat(result.violations().get(0)).startsWith("stale read");
        assertThat(result.virtualTime()).isLessThan(SECOND.multipliedBy(15));
        assertThat(result.diagram().orElseThrow())
                .containsSubsequence(" appends entr", " syncs its log", " commits entr", "VIOLATION");
    }

    @Test
    @Tag("deep")
    void theCommandSavesTheDiagram(@TempDir Path folder) {
        assertThat(new CommandLine(new Simulate())
                        .execute(
                                "--members=3",
                                "--seeds=1",
                                "--base-seed=1",
                                "--parts=" + Unsynced.class.getName(),
                                "--diagrams=" + folder.resolve("new")))
                .isOne();
        assertThat(folder.resolve("new/seed-1.svg"))
                .content(StandardCharsets.UTF_8)
                .contains("VIOLATION");
    }

    @Test
    void faultsNameMembersByTheirIds() {
        FaultPlan plan = new FaultPlan(List.of(
                new FaultPlan.Event(
                        SECOND.multipliedBy(2), new Fault.CrashAtStep(2, 1, true, CrashLoss.NOTHING, SECOND)),
                new FaultPlan.Event(SECOND.multipliedBy(3), new Fault.Split(0b101, SECOND))));
        ClusterRun.Result result = new ClusterRun(
                        1,
                        SimulationSettings.of(3, DefaultParts.raft())
                                .withoutMembershipChanges()
                                .withDuration(SECOND.multipliedBy(5)),
                        plan)
                .run();

        assertThat(result.trace())
                .containsSubsequence(
                        "CrashAtStep[member=3,", " 3 crashes after", "Split[members=[1, 3], duration=1 s]");
        assertThat(result.diagram()).isEmpty();
    }

    @Test
    void textIsEscapedAndOnlyTheLastMessagesAreDecoded() throws Exception {
        String markup = "</text><script>a && b</script>]]>";
        Trace trace = new Trace(new Simulation(1));
        Set<Integer> decoded = new TreeSet<>();
        trace.say("start");
        IntStream.range(0, 1_000)
                .forEach(i -> trace.message(new MemberId(1), new MemberId(2), () -> {
                    decoded.add(i);
                    return markup + "\0\uD800\uFFFF";
                }));
        trace.message(new MemberId(2), new MemberId(1), () -> "reply").run();
        assertThat(trace.toText()).endsWith("start");
        assertThat(decoded).isEmpty();
        trace.violation(markup, OptionalLong.empty());

        Element svg = parse(trace.toDiagram(1));

        assertThat(svg.getElementsByTagName("script").getLength()).isZero();
        assertThat(svg.getTextContent())
                .contains("events omitted: 971", "1 -> 2 (not delivered) " + markup, "2 -> 1 reply");
        assertThat(decoded).hasSize(29).contains(999);
    }

    private static Element parse(String svg) throws Exception {
        return DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(new InputSource(new StringReader(svg)))
                .getDocumentElement();
    }
}

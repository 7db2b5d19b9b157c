package io.kvorum.e2e.examples.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.examples.paxos.PaxosPlugin;
import io.kvorum.raft.RaftPlugin;
import io.kvorum.simulation.fuzz.ProtocolFuzzer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each bug is found with the default settings and the seeds of a generated project's {@code mvn test}. */
@Tag("deep")
final class PlantedProtocolBugsTest {
    @ParameterizedTest
    @MethodSource({"paxosBugs", "raftBugs"})
    void theFuzzerFindsIt(Mutant bug, @TempDir Path folder) throws Exception {
        ProtocolFuzzer.Result result =
                ProtocolFuzzer.of(bug.compile(folder), Map.of()).orElseThrow().search(1, ProtocolFuzzer.DEFAULT_SEEDS);

        assertThat(result.failure()).isPresent();
        assertThat(result.failure().get().diagram()).contains("<svg", "VIOLATION");
        assertThat(result.failure().get().violation()).doesNotContain("not repeatable");
        if (bug.name().equals("acknowledges before the sync")) {
            assertThat(result.failure().get().trace()).contains("BEFORE ITS SYNC");
        }
    }

    static List<Mutant> paxosBugs() {
        return List.of(
                paxos(
                        "adopts the longest log, whatever its ballot",
                        "Phase1",
                        "comparingLong(PaxosMessage.Promise::lastTerm).thenComparingLong(",
                        "comparingLong("),
                paxos(
                        "adopts the highest ballot, whatever its length",
                        "Phase1",
                        ".thenComparingLong(PaxosMessage.Promise::lastIndex)",
                        ""),
                paxos("leads without adopting a log", "Phase1", " && hasAdoptedAll() && replica", " && replica"),
                paxos(
                        "needs one promise less",
                        "Phase1",
                        "return promised.size() >= quorums.phase1() &&",
                        "return promised.size() + 1 >= quorums.phase1() &&"),
                paxos(
                        "counts a duplicated promise twice",
                        "Phase1",
                        "Set<MemberId> promised = new TreeSet<>()",
                        "List<MemberId> promised = new java.util.ArrayList<>()"),
                paxos(
                        "commits old entries by counting (Figure 8)",
                        "Phase2",
                        "replica.log().termAt(accepted) == replica.term() ? accepted : 0",
                        "accepted"),
                paxos(
                        "serves reads before the ballot's first commit",
                        "Phase2",
                        " && replica.hasCommittedInTerm()",
                        ""),
                paxos(
                        "serves reads without a quorum",
                        "Phase2",
                        "reads.begin(beginRound(), replica.log().commit());",
                        "reads.answerAll(replica.log().commit());"),
                paxos(
                        "confirms reads with an earlier round",
                        "Phase2",
                        "reads.begin(beginRound(),",
                        "reads.begin(beginRound() - 1,"),
                paxos(
                        "begins a ballot without a blank entry",
                        "Phase2",
                        "replica.append(LogEntry.Kind.BLANK, Bytes.EMPTY);",
                        ""),
                paxos(
                        "acknowledges before the sync",
                        "PaxosProtocol",
                        "replica.outbox().accept(to,",
                        "replica.outbox().send(to,"),
                paxos(
                        "promises before the sync",
                        "PaxosProtocol",
                        "replica.outbox().promise(from, Phase1",
                        "replica.outbox().send(from, Phase1"),
                paxos(
                        "accepts messages of a lower ballot",
                        "PaxosProtocol",
                        "message.term() < term()",
                        "message.term() < term() - 1"),
                paxos(
                        "counts the responses of an earlier ballot",
                        "PaxosProtocol",
                        "message.term() < term()",
                        "message.term() < term() && !(message instanceof PaxosMessage.Accepted old && old.matchIndex() <= lastIndex())"),
                paxos(
                        "counts the promises of an earlier ballot",
                        "PaxosProtocol",
                        "message.term() < term()",
                        "message.term() < term() && !(message instanceof PaxosMessage.Promise)"),
                paxos(
                        "does not compare the previous entry",
                        "PaxosProtocol",
                        "termAt(accept.previousIndex()) != accept.previousTerm()",
                        "accept.previousIndex() > lastIndex()"),
                paxos(
                        "commits beyond the entries that the leader sent",
                        "PaxosProtocol",
                        "Math.min(accept.chosen(), last)",
                        "Math.min(accept.chosen(), lastIndex())"),
                paxos(
                        "acknowledges its whole log",
                        "PaxosProtocol",
                        "acknowledge(from, last);",
                        "acknowledge(from, lastIndex());"),
                paxos(
                        "reads at a follower's commit index",
                        "PaxosProtocol",
                        "forwarder.readIndex(requestId);",
                        "replica.outbox().answerRead(requestId, commitIndex());"),
                paxos(
                        "ignores the responses to a follower's reads",
                        "PaxosProtocol",
                        "forwarder.onReadIndexResponse(from, response);",
                        ""),
                paxos("sends without end", "Phase2", "sendAll();", "sendAll(); beginRound();"),
                paxos("fails an assertion", "Phase2", "sendAll();", "throw new AssertionError();"),
                paxos(
                        "shares ballots",
                        "Quorums",
                        "Math.floorMod(members.indexOf(owner) - above - 1, members.size())",
                        "0"));
    }

    static List<Mutant> raftBugs() {
        return List.of(
                raft(
                        "votes twice in a term",
                        "Role",
                        "boolean free = member.vote().map(from::equals).orElse(member.leader().isEmpty());",
                        "boolean free = member.leader().isEmpty() && !member.vote().equals(Optional.of(member.self()));",
                        "member.voteFor(from);",
                        "member.voteFor(member.vote().orElse(from));"),
                raft(
                        "forgets its vote in a restart",
                        "RaftCore",
                        "incarnation, random, recovered));",
                        "incarnation, random, new RecoveredState(new io.kvorum.replication.log.HardState("
                                + "recovered.hardState().term(), Optional.empty(), recovered.hardState().commit()),"
                                + " recovered.termRuns(), recovered.entries(), recovered.appliedIndex(), recovered.membership())));"),
                raft(
                        "counts its own vote before the sync",
                        "Candidate",
                        "void onStored() {",
                        "void beforeReady() {",
                        "if (!member.voteIsSyncing())",
                        "if (true)"),
                raft("votes before the sync", "Role", "outbox().promise(from,", "outbox().send(from,"),
                raft(
                        "votes for a candidate whose log is behind",
                        "Role",
                        "boolean granted = free && member.log().isUpToDate(request.lastIndex(), request.lastTerm());",
                        "boolean granted = free;"),
                raft(
                        "commits old entries by counting (Figure 8)",
                        "Leader",
                        " && member.log().termAt(reached) == member.term()",
                        ""),
                raft(
                        "serves reads before the term's first commit",
                        "Leader",
                        "reads.wantsRound() && member.hasCommittedInTerm()",
                        "reads.wantsRound()"),
                raft(
                        "lets every leader read alone",
                        "RaftCore",
                        " && member.majority().isOnly(member.self()) &&",
                        " &&"),
                raft(
                        "lets a single voter read alone before the term's first commit",
                        "RaftCore",
                        " && member.hasCommittedInTerm()",
                        ""),
                raft("lets membership changes overlap", "Leader", "if (isChangingMembers())", "if (false)"),
                raft(
                        "lets a learner confirm its own reads",
                        "Leader",
                        "confirmed && member",
                        "(confirmed || member.majority().size() <= 3) && member"),
                raft(
                        "lets one follower confirm reads among five voters",
                        "Leader",
                        "confirmed && member",
                        "member.majority().contains(from) && member"),
                raft(
                        "serves a follower's reads before the term's first commit",
                        "Leader",
                        "confirmed && member.hasCommittedInTerm()",
                        "confirmed"),
                raft(
                                "ignores the term of a follower's reads",
                                "TermGate",
                                "boolean heard = hears(from, message);",
                                "if (message instanceof PeerMessage.ReadIndexRequest || message instanceof PeerMessage.ReadIndexResponse) return true; boolean heard = hears(from, message);")
                        .and(raft(
                                "asks every voter, which is safe by itself",
                                "Follower",
                                "forwarder.readIndex(requestId);",
                                "forwarder.readIndex(requestId); member.membership().voters().forEach(voter -> member.outbox().send(voter, new PeerMessage.ReadIndexRequest(member.term(), requestId)));",
                                "forwarder.onReadIndexResponse(from, response);",
                                "member.outbox().answerRead(response.requestId(), response.index());")),
                raft("acknowledges before the sync", "MemberState", "outbox().accept(to,", "outbox().send(to,"));
    }

    private static Mutant paxos(String name, String className, String... edits) {
        return new Mutant(
                name,
                PaxosPlugin.class,
                Map.of(
                        Path.of("../examples/src/main/java/io/kvorum/examples/paxos", className + ".java"),
                        List.of(edits)));
    }

    private static Mutant raft(String name, String className, String... edits) {
        return new Mutant(
                name,
                RaftPlugin.class,
                Map.of(
                        Path.of("../consensus-raft/src/main/java/io/kvorum/raft/core", className + ".java"),
                        List.of(edits)));
    }
}

package io.kvorum.engine.join;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.engine.cluster.History;
import io.kvorum.engine.cluster.MembersProtocol.Members;
import io.kvorum.engine.cluster.PeerHistory;
import io.kvorum.engine.join.JoinMessage.Running;
import io.kvorum.engine.join.JoinMessage.Stage;
import io.kvorum.engine.join.JoinMessage.Waiting;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.Member;
import io.kvorum.spi.consensus.Membership;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The table in {@code docs/internals/cluster.md}. The applicant is member 1; a peer with a + is listed only in {@code --join}. */
final class EntryRulesTest {

    private static final long CLUSTER = 7;
    private static final MemberId SELF = new MemberId(1);

    @ParameterizedTest(name = "{0} | {1} | {2}: {3}")
    @CsvSource(delimiter = '|', textBlock = """
            empty     | EMPTY EMPTY          |          | Agree
            empty     | EMPTY AGREED +EMPTY  |          | Agree
            agreed    | AGREED AGREED +EMPTY |          | Found
            agreed    | AGREED EMPTY         |          | has not heard from all founders
            empty     | EMPTY silent         |          | these have not: {http://n3=silent}
            empty     | +EMPTY +silent       |          | these have not: {http://n3=silent}
            agreed    | AGREED +silent       |          | these have not: {http://n3=silent}
            empty     | EMPTY +HAS_DATA      |          | has data of an existing cluster
            empty     | EMPTY EMPTY          | unprobed | no other member has reached
            empty     | +EMPTY +EMPTY        | unprobed | no other member has reached
            empty     |                      | unprobed | Agree
            empty     | EMPTY EMPTY          | existing | no running member responds
            empty     | EMPTY EMPTY          | seen     | no running member responds
            empty     | running silent       | moved    | Ask
            empty     | EMPTY silent         | moved    | no running member responds
            empty     | EMPTY HAS_DATA       | moved    | no running member responds
            empty     | EMPTY EMPTY          | moved    | Refused
            empty     |                      | moved    | Refused
            lost      | EMPTY EMPTY          |          | no running member responds
            empty     |                      | early    | checking whether members
            empty     |                      |          | Agree
            empty     |                      | existing | no running member responds
            lost      |                      | early    | checking whether members
            lost      |                      |          | NoOtherMember
            empty     | running silent       |          | Ask
            lost      | running silent       |          | Ask
            lost      | foreign silent       |          | a member of a different cluster
            empty     | running foreign      |          | a member of a different cluster
            agreed    | unstarted silent     |          | Found
            agreed    | running silent       |          | Ask
            empty     | unstarted silent     |          | Ask
            empty     | unstarted silent     | existing | Ask
            agreed    | barrier AGREED       |          | these have not: {http://n2=it waits to restore a backup}
            empty     | barrier EMPTY        |          | these have not: {http://n2=it waits to restore a backup}
            lost      | barrier barrier      |          | no running member responds
            joining   | running silent       |          | Join
            joining   | removed silent       |          | StayOut
            removed   | removed silent       |          | StayOut
            removed   | replaced silent      |          | Obsolete
            removed   | silent silent        | early    | checking whether members
            removed   | silent silent        |          | StayOut
            restoring | unstarted unstarted  |          | Found
            restoring | barrier unstarted    |          | Found
            restoring | unstarted silent     |          | waiting for the other founding members: peer-urls=[http://n3]
            restoring | unstarted EMPTY      |          | waiting for the other founding members: peer-urls=[http://n3]
            restoring | running silent       |          | has already run in this cluster
            restoring | removed silent       |          | already form a cluster without
            """)
    void step(String data, @Nullable String peers, @Nullable String circumstance, String expected) {
        List<String> states = peers == null ? List.of() : List.of(peers.split(" ", -1));
        JoinCalls.Results results = new JoinCalls.Results(new TreeMap<>(), new TreeMap<>());
        List<Member> founders = new ArrayList<>(List.of(founder(1)));
        for (int number = 2; number < 2 + states.size(); number++) {
            String state = states.get(number - 2);
            if (!state.startsWith("+")) {
                founders.add(founder(number));
            }
            if (state.endsWith("silent")) {
                results.failures().put(url(number), "silent");
            } else {
                results.responses().put(url(number), response(number, state));
            }
        }
        boolean moved = "moved".equals(circumstance);
        Application application = new Application(
                "n1",
                List.of(url(1)),
                moved
                        ? Optional.empty()
                        : Optional.of(new Founders(CLUSTER, SELF, new Membership(founders, List.of()))),
                IntStream.range(2, 2 + states.size())
                        .mapToObj(EntryRulesTest::url)
                        .toList(),
                true,
                !moved,
                "existing".equals(circumstance),
                Optional.empty(),
                localData(data));

        EntryRules.Step step = new EntryRules(
                        application,
                        application.data(),
                        new Survey(results),
                        "seen".equals(circumstance),
                        !"unprobed".equals(circumstance),
                        !"early".equals(circumstance))
                .decide();

        assertThat(step.toString()).contains(expected);
    }

    private static String url(int number) {
        return "http://n" + number;
    }

    private static Member founder(int number) {
        return new Member(new MemberId(number), List.of(url(number)), false);
    }

    private static LocalData localData(String name) {
        return switch (name) {
            case "empty" -> new LocalData.Empty();
            case "agreed" -> new LocalData.Agreed();
            case "lost" -> new LocalData.Lost(OptionalLong.of(CLUSTER));
            case "joining" -> new LocalData.Joining(CLUSTER, SELF);
            case "removed" -> new LocalData.Removed(CLUSTER, SELF);
            case "restoring" -> new LocalData.ToBeRestored();
            default -> throw new IllegalArgumentException(name);
        };
    }

    /** In capitals, the stage of an applicant; otherwise what a running member knows of member 1. */
    private static JoinMessage response(int number, String state) {
        MemberId id = new MemberId(number);
        io.kvorum.api.etcdserverpb.Member own = entry(number, number, true);
        return switch (state) {
            case "running" -> founded(new Members(CLUSTER, id, List.of(entry(1, 1, true), own), List.of()));
            case "unstarted" -> founded(new Members(CLUSTER, id, List.of(entry(1, 1, false), own), List.of()));
            case "removed" -> founded(new Members(CLUSTER, id, List.of(own), List.of(SELF)));
            case "replaced" -> founded(new Members(CLUSTER, id, List.of(own, entry(9, 1, true)), List.of(SELF)));
            case "foreign" -> founded(new Members(CLUSTER + 1, id, List.of(own), List.of()));
            case "barrier" ->
                new Running(new PeerHistory(
                        new Members(CLUSTER, id, List.of(entry(1, 1, false), entry(number, number, false)), List.of()),
                        new History.WaitingToFound()));
            default -> new Waiting(Stage.valueOf(state.replace("+", "")), state.startsWith("+") ? 0 : CLUSTER);
        };
    }

    private static JoinMessage founded(Members list) {
        return new Running(new PeerHistory(list, new History.Founded()));
    }

    private static io.kvorum.api.etcdserverpb.Member entry(long id, int host, boolean started) {
        io.kvorum.api.etcdserverpb.Member.Builder member =
                io.kvorum.api.etcdserverpb.Member.newBuilder().setID(id).addPeerURLs(url(host));
        return (started ? member.setName("n" + host).addClientURLs("http://client") : member).build();
    }
}

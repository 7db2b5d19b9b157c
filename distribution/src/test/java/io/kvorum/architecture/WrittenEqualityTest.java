package io.kvorum.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.raft.core.outcome.LeaderView;
import io.kvorum.server.config.setting.UrlList;
import io.kvorum.server.plugin.InstalledPlugins;
import io.kvorum.server.plugin.Part;
import io.kvorum.server.plugin.PluginRegistry;
import io.kvorum.server.plugin.Port;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.client.Endpoint;
import io.kvorum.spi.client.Endpoint.Traffic;
import io.kvorum.spi.consensus.ConsensusStatus.Role;
import io.kvorum.spi.consensus.Member;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.Keyspace.KeyShape;
import io.kvorum.spi.storage.Keyspace.SizeClass;
import io.kvorum.spi.tls.TlsCredentials;
import io.kvorum.spi.tls.TlsIdentity;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Some records have their {@code equals} written out for the sake of starts. It must heed each component, as the implicit one does. */
final class WrittenEqualityTest {
    private static final class NoCredentials implements TlsIdentity {
        @Override
        public TlsCredentials current() {
            throw new AssertionError("nobody connects here");
        }
    }

    /** The two of a pair differ in every component. */
    static List<Arguments> pairs() {
        MemberId id = new MemberId(1);
        PluginRegistry parts = InstalledPlugins.registry(Optional.empty());
        return List.of(
                Arguments.of(UrlList.of("http://a:1"), UrlList.of("http://a:2")),
                Arguments.of(new KeyShape(1, 8), new KeyShape(2, 9)),
                Arguments.of(
                        new Keyspace("a", KeyShape.fixed(1), SizeClass.BULK),
                        new Keyspace("b", KeyShape.fixed(2), SizeClass.SMALL)),
                Arguments.of(
                        Membership.EMPTY,
                        new Membership(
                                List.of(new Member(id, List.of("http://a:1"), false)), List.of(new MemberId(2)))),
                Arguments.of(
                        new Endpoint("https://a:1", Set.of(Traffic.GRPC), Optional.of(new NoCredentials())),
                        new Endpoint("https://b:1", Set.of(Traffic.HTTP), Optional.of(new NoCredentials()))),
                Arguments.of(
                        new LeaderView(Role.FOLLOWER, Optional.empty(), 1),
                        new LeaderView(Role.LEADER, Optional.of(id), 2)),
                Arguments.of(
                        new Part(Port.WAL, parts.choose(Port.WAL, "file").factory(), "one"),
                        new Part(
                                Port.STORAGE,
                                parts.choose(Port.STORAGE, "mapdb").factory(),
                                "other")));
    }

    @ParameterizedTest
    @MethodSource("pairs")
    void aCopyIsEqualUnlessOneComponentDiffers(Record one, Record other) throws ReflectiveOperationException {
        assertThat(copy(one, "", other)).isEqualTo(one).hasSameHashCodeAs(one);
        for (RecordComponent component : one.getClass().getRecordComponents()) {
            assertThat(copy(one, component.getName(), other))
                    .as("with another %s", component.getName())
                    .isNotEqualTo(one);
        }
    }

    /** A copy of {@code one} whose component of this name is that of {@code other}. */
    private static Object copy(Record one, String name, Record other) throws ReflectiveOperationException {
        RecordComponent[] components = one.getClass().getRecordComponents();
        Class<?>[] types = new Class<?>[components.length];
        Object[] values = new Object[components.length];
        for (int i = 0; i < components.length; i++) {
            types[i] = components[i].getType();
            values[i] =
                    components[i].getAccessor().invoke(components[i].getName().equals(name) ? other : one);
        }
        return one.getClass().getConstructor(types).newInstance(values);
    }
}

package io.kvorum.engine;

import static io.kvorum.engine.KeyCalls.reading;
import static io.kvorum.engine.UsersTest.refused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.api.Kv;
import io.kvorum.api.RequestContext;
import io.kvorum.api.answer.RangeAnswer;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.StatusCode;
import io.kvorum.engine.cluster.MembersProtocol;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.auth.Authenticator;
import io.kvorum.spi.auth.Credential;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.consensus.CommittedEntry;
import io.kvorum.spi.peer.PeerReceiver;
import io.kvorum.spi.peer.PeerTransport;
import io.kvorum.state.command.Command;
import io.kvorum.state.command.Operations;
import io.kvorum.tck.FixedPeerContext;
import io.kvorum.tck.sim.SimulatedRuntime;
import io.kvorum.tck.sim.network.SimulatedPeerTransportFactory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** Authenticators that fail or hang, and members that do not support outside users. */
class AuthenticatorFailuresTest {
    private final OutsideWorld world = new OutsideWorld();
    private final EngineWorld engines = world.engines;

    @Test
    void aBrokenAuthenticatorFailsOnlyItsCall() {
        world.withAuthenticators();
        List<Authenticator> broken = List.of(
                credential -> {
                    throw new NoClassDefFoundError("secret");
                },
                credential -> null,
                credential -> CompletableFuture.completedFuture(null),
                credential -> CompletableFuture.failedFuture(new IOException("secret")),
                credential -> new CompletableFuture<>());

        for (Authenticator authenticator : broken) {
            world.first = authenticator;
            assertUnavailable(() -> world.put(UsersWorld.withToken("unknown"), "a"));
            assertUnavailable(() -> world.login("unknown", "password"));
            world.put(world.users.as("local"), "a");
        }

        world.first = broken.get(0);
        world.put(world.alice(), "a");
        assertThat(engines.node(1).runtime().halted()).isNull();
    }

    private static void assertUnavailable(ThrowingCallable call) {
        assertThatThrownBy(call)
                .hasMessage("the authenticator \"first\" failed; retry, or see the member's log")
                .isInstanceOfSatisfying(
                        KvorumException.class,
                        error -> assertThat(error.status()).isEqualTo(StatusCode.UNAVAILABLE));
    }

    @Test
    void waitingCallsAreBoundedAndShareAnAttempt() {
        world.withAuthenticators();
        List<Credential> hanging = new ArrayList<>();
        world.first = credential -> {
            hanging.add(credential);
            return new CompletableFuture<>();
        };

        IntStream.range(0, 1024)
                .forEach(token -> assertThat(read("t" + token).isOver()).isFalse());
        refused(read("one more")::get, ErrorCode.TOO_MANY_REQUESTS);
        IntStream.range(1024, 10_000)
                .forEach(call -> assertThat(read("t0").isOver()).isFalse());
        refused(read("t0")::get, ErrorCode.TOO_MANY_REQUESTS);
        engines.run(Duration.ofSeconds(6));

        assertThat(hanging).hasSize(1024);
        world.first = credential -> CompletableFuture.completedFuture(Optional.empty());
        world.put(world.alice(), "a");
    }

    private EngineWorld.Answer<RangeAnswer> read(String token) {
        return engines.begin(world.service(Kv.class)::range, reading("a").build(), UsersWorld.withToken(token));
    }

    @Test
    void nothingNewEntersTheLogUntilEveryMemberSupportsIt() {
        engines.node(3).runtime().crash();
        world.withAuthenticators();
        RequestContext alice = world.alice();
        assertWritesAreRefused(alice);

        startOlderRelease(3);
        assertWritesAreRefused(alice);

        world.restart(3);
        world.put(alice, "a");
    }

    private void assertWritesAreRefused(RequestContext alice) {
        assertThatThrownBy(() -> world.put(alice, "a")).hasMessageContaining("until every member supports them");
        assertThat(world.count(1, alice, "a")).isZero();
        for (CommittedEntry entry : engines.log.entries) {
            if (entry instanceof CommittedEntry.Command command) {
                assertThat(command.payload().toByteArray()[0]).isEqualTo((byte) Command.FORMAT_VERSION);
                assertThat(Command.decode(command.payload()).operation())
                        .isNotEqualTo(Operations.FEATURE_ENABLE.code());
            }
        }
    }

    /** Starts only the part of a member that reports its version. */
    private void startOlderRelease(long member) {
        SimulatedRuntime runtime = new SimulatedRuntime(engines.simulation, "old", Path.of("old"));
        PeerTransport peers = new SimulatedPeerTransportFactory(engines.network)
                .create(
                        Config.defaults(List.of()),
                        new FixedPeerContext(
                                runtime,
                                new MemberId(member),
                                EngineWorld.CLUSTER_ID,
                                "shared",
                                List.of(EngineWorld.url(member))));
        List<Bytes> requests = new ArrayList<>();
        peers.channel(MembersProtocol.VERSION_CHANNEL).receive(new PeerReceiver() {
            @Override
            public void onMessage(MemberId from, Bytes message) {}

            @Override
            public CompletionStage<Bytes> onCall(Optional<MemberId> from, Bytes request) {
                requests.add(request);
                return CompletableFuture.completedFuture(
                        MembersProtocol.encode(new MembersProtocol.Versions("3.7.1", Optional.empty(), 0)));
            }
        });
        peers.start();
        engines.run(Duration.ofSeconds(5));
        assertThat(requests).isNotEmpty();
        runtime.crash();
    }

    @Test
    void supportIsRememberedWhileAMemberIsDown() {
        world.withAuthenticators();
        engines.makeDurable(1);
        engines.node(3).runtime().crash();

        world.withAuthenticators();

        world.put(world.alice(), "a");
    }
}

package io.kvorum.engine.auth;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.api.Reply;
import io.kvorum.engine.PlainCall;
import io.kvorum.engine.config.Authentication;
import io.kvorum.engine.config.PasswordHash;
import io.kvorum.tck.sim.SimulatedRuntime;
import io.kvorum.tck.sim.Simulation;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Counts hashes, which is where a login's time goes. A password is its own hash here. */
class LoginCrowdsTest {
    private final Simulation simulation = new Simulation(1);
    private final KnownPasswords passwords = new KnownPasswords(new Passwords(
            new Authentication(new CountingHash(), 4, Authentication.DEFAULT.tokens(), false),
            new SimulatedRuntime(simulation, "n1", Path.of("unused"))));

    /** For each successful login, the number of hashes until then. */
    private final List<Integer> accepted = new ArrayList<>();

    private int hashes;
    private int rejectedAsTooMany;
    private boolean cancelled;

    @Test
    void equalLoginsShareOneHash() {
        for (int round = 0; round < 2; round++) {
            for (int i = 0; i < 5_000; i++) {
                login("host" + i % 7, "app", "right");
            }
            simulation.settle();
        }

        assertThat(accepted).hasSize(10_000);
        assertThat(hashes).isOne();
    }

    @Test
    void differentLoginsWait() {
        for (int i = 0; i < 1_000; i++) {
            login("host", "user" + i, "right");
        }
        simulation.settle();

        assertThat(accepted).hasSize(1_000);
    }

    @Test
    void aFloodOfWrongPasswordsDelaysOthersByAFewHashes() {
        for (int i = 0; i < 40_000; i++) {
            login("flooder", "app", "wrong" + i);
        }
        login("other", "app", "right");
        simulation.settle();

        assertThat(rejectedAsTooMany).isBetween(20_000, 30_000);
        assertThat(accepted).containsExactly(2);
    }

    @Test
    void usersOfOneHostTakeTurns() {
        for (int i = 0; i < 1_000; i++) {
            login("proxy", "victim", "wrong" + i);
        }
        login("proxy", "app", "right");
        simulation.settle();

        assertThat(accepted).containsExactly(2);
    }

    @Test
    void cancelledLoginsCostNoHash() {
        login("host", "app", "right");
        cancelled = true;
        simulation.settle();

        assertThat(hashes).isZero();
    }

    private void login(String host, String user, String password) {
        PlainCall call = new PlainCall() {
            @Override
            public String peerAddress() {
                return host + ":" + password.length();
            }

            @Override
            public boolean cancelled() {
                return cancelled;
            }
        };
        passwords.matchesOnLane(
                new PasswordClient(call, user),
                password,
                "right",
                Reply.of(
                        right -> {
                            if (right) {
                                accepted.add(hashes);
                            }
                        },
                        failure -> rejectedAsTooMany++));
    }

    private final class CountingHash implements PasswordHash {
        @Override
        public String hash(byte[] password, byte[] salt, int cost) {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean matches(byte[] password, byte[] hash) {
            hashes++;
            return Arrays.equals(password, hash);
        }
    }
}

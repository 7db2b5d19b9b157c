package io.kvorum.e2e.client.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.e2e.fixtures.EmbeddedServers;
import io.kvorum.server.config.Release;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What people do at a terminal: the shell, and {@code top}. */
final class TerminalIT {
    private static final String CTRL_C = "\u0003";
    private static final String CTRL_D = "\u0004";
    private static EmbeddedServers servers;
    private static String endpoint;

    @TempDir
    Path home;

    @BeforeAll
    static void start() throws Exception {
        servers = new EmbeddedServers();
        endpoint = servers.inMemory().clientEndpoint();
    }

    @AfterAll
    static void stop() throws Exception {
        servers.close();
    }

    @Test
    void aShellCompletesWatchesAndGoesOnAfterCtrlC() throws Exception {
        try (TerminalSession terminal = new TerminalSession(home, "shell", "--endpoints=" + endpoint)) {
            terminal.see(endpoint + "> ")
                    .type("put dir/one \"1\r")
                    .see("> ")
                    .type("2\"\r")
                    .see("OK");
            terminal.see("> ").type("ge\tdi\ton\t\r").see("dir/one").see("1\n2");
            terminal.see("> ")
                    .type("watch dir/ --prefix --rev=1\r")
                    .see("watch 1 started")
                    .see("PUT\ndir/one\n1\n2");
            terminal.see("> ").type("lock L\r").see("L/").type(CTRL_C).see("> ");
            terminal.type("put dir/two 3 --lease=x\r")
                    .see("bad lease ID")
                    .see("> ")
                    .type("unwatch 1\r");
            terminal.see("> ").type("user add ann:secret\r").see("User ann created");
            terminal.see("> ").type("user add bob\r").see("Password of bob: ").type("hidden\r");
            terminal.see("again for confirmation: ").type("hidden\r").see("User bob created");
            terminal.see("> ")
                    .type("put typed\r")
                    .type("a value\r")
                    .type(CTRL_D)
                    .see("OK");
            // Ctrl-C is a signal, and would overtake keys that were not read yet.
            terminal.see("> ")
                    .type("nonsense")
                    .see("nonsense")
                    .type(CTRL_C)
                    .see("> ")
                    .type(CTRL_D);
            assertThat(terminal.status()).isZero();
        }
        Path history = home.resolve(".local/state/kvorumctl/history");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(history)))
                .isEqualTo("rw-------");
        assertThat(Files.readString(history))
                .contains("put dir/one")
                .contains("user add bob")
                .doesNotContain("secret")
                .doesNotContain("hidden")
                .doesNotContain("a value");
    }

    @Test
    void topShowsKvorumsVersionBesideTheApis() throws Exception {
        try (TerminalSession terminal = new TerminalSession(home, "top", "--once", "--endpoints=" + endpoint)) {
            terminal.see("Kvorum " + Release.version()).see("API version").see(Release.ETCD_VERSION);
        }
    }

    @Test
    void topIsLeftByAKey() throws Exception {
        for (String key : new String[] {"q", CTRL_C}) {
            try (TerminalSession terminal =
                    new TerminalSession(home, "top", "--interval=200ms", "--endpoints=" + endpoint)) {
                terminal.see("1 member, ")
                        .see("leader")
                        .see("puts/s")
                        .see("q: quit")
                        .type(key);
                assertThat(terminal.status()).isZero();
            }
        }
    }
}

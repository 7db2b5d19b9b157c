package io.kvorum.journal.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.kvorum.journal.store.Batch;
import io.kvorum.journal.store.Head;
import io.kvorum.journal.store.Journal;
import io.kvorum.journal.store.JournalUnavailableException;
import io.kvorum.journal.store.StoredSnapshot;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.ComponentException;
import io.kvorum.tck.certificate.IssuedCertificate;
import io.kvorum.tck.certificate.TestAuthority;
import io.kvorum.testing.Await;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A real PostgreSQL that is configured unsafely, hangs, or is not the primary; and URLs that are mistyped. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
final class UnsafeDatabaseTest {
    private static final long CLUSTER = 0xc1;
    private static final String BACKENDS = " FROM pg_stat_activity WHERE application_name = 'kvorum'";

    private static RealPostgres postgres;

    private final String prefix = RealPostgres.newPrefix();

    @BeforeAll
    static void startDatabase() throws IOException {
        postgres = RealPostgres.start();
    }

    @AfterAll
    static void stopDatabase() throws IOException {
        if (postgres != null) {
            postgres.close();
        }
    }

    @AfterEach
    void restoreDefaults() {
        postgres.set("synchronous_standby_names", "");
        postgres.set("fsync", "on");
        postgres.execute("ALTER ROLE kvorum RESET ALL");
    }

    private Journal open(String url) {
        return PostgresSettings.opener(PostgresJournalTest.config(Map.of("url", url, "table-prefix", prefix)))
                .open();
    }

    private Journal leader(String url) {
        Journal journal = open(url);
        journal.lead(journal.create(CLUSTER, 0), 1);
        return journal;
    }

    private static Batch batch(long index, int bytes) {
        return new Batch(1, index, index, Bytes.wrap(new byte[bytes]), 0, 0);
    }

    private static <T> CompletableFuture<T> inBackground(Supplier<T> call) {
        return CompletableFuture.supplyAsync(call, task -> new Thread(task).start());
    }

    /** The checkpointer tells backends to wait, and reloads the setting on its own; a checkpoint makes sure that it has. */
    private static void requireAbsentStandby() {
        postgres.set("synchronous_standby_names", "absent");
        postgres.execute("CHECKPOINT");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "synchronous_commit = on",
                "synchronous_commit = off",
                "synchronous_commit = local",
                "client_min_messages = error"
            })
    void anAppendThatNoStandbyConfirmedNeverSucceeds(String setting) {
        postgres.execute("ALTER ROLE kvorum SET " + setting);
        try (Journal journal = leader(postgres.url())) {
            requireAbsentStandby();
            // The second attempt finds the batch of the first
            for (int attempt = 0; attempt < 2; attempt++) {
                CompletableFuture<Head> append = inBackground(() -> journal.append(batch(1, 10)));
                Await.until(() -> "the append returns", () -> {
                    postgres.execute("SELECT pg_cancel_backend(pid)" + BACKENDS + " AND wait_event = 'SyncRep'");
                    return append.isDone();
                });
                assertThatThrownBy(append::join).hasCauseInstanceOf(JournalUnavailableException.class);
            }
            postgres.set("synchronous_standby_names", "");
            assertThat(journal.append(batch(1, 10)).last()).isOne();
        }
    }

    @Test
    void aTimeoutLeavesNoWaitingBackend() {
        leader(postgres.url()).close();
        requireAbsentStandby();
        try (Journal journal = open(postgres.url() + "&socketTimeout=6")) {
            assertThatThrownBy(() -> journal.beat(1)).isInstanceOf(JournalUnavailableException.class);
        }
        postgres.awaitResult("SELECT count(*)" + BACKENDS, "0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"disable", "require"})
    void aBlockedWriteTimesOut(String sslMode) throws IOException {
        if (sslMode.equals("require")) {
            postgres.enableTls();
        }
        leader(postgres.url()).close();
        postgres.awaitResult("SELECT count(*)" + BACKENDS, "0");
        try (Journal journal = open(postgres.url() + "&socketTimeout=2&sslmode=" + sslMode)) {
            String backend = postgres.query("SELECT pid" + BACKENDS + " ORDER BY backend_start DESC");
            postgres.signal("STOP", backend);
            try {
                CompletableFuture<Head> append = inBackground(() -> journal.append(batch(1, 32 << 20)));
                Await.until(() -> "the append returns", append::isDone);
                assertThatThrownBy(append::join).hasCauseInstanceOf(JournalUnavailableException.class);
            } finally {
                postgres.signal("CONT", backend);
            }
        }
    }

    @Test
    void anExpiredRootCertificateIsNotTrusted(@TempDir Path directory) throws IOException {
        TestAuthority ca = new TestAuthority("ca");
        Path bundle = ca.own().writeCertificate(directory.resolve("root.crt"));
        String url = postgres.url() + "&sslmode=verify-full&sslrootcert=" + bundle;
        Connector connector = new Connector(url, new Properties(), Optional.empty(), false);
        postgres.enableTls(ca.issue("database", "127.0.0.1"));
        leader(url).close();
        postgres.enableTls(ca.issue("other", "192.0.2.1"));
        assertThatThrownBy(connector::connect).hasMessageContaining("could not be verified");

        IssuedCertificate expired = ca.issueExpired("database", "127.0.0.1");
        postgres.enableTls(expired);
        expired.writeCertificate(bundle);
        try (RecordedLog log = new RecordedLog()) {
            assertThatThrownBy(connector::connect).hasMessageContaining("could not be verified");
            assertThat(log.text()).contains("\"CN=database\" expired on");
            assertThatThrownBy(() -> connect(url.replace("verify-full", "verify-ca")))
                    .hasMessageContaining("could not be verified");
        }
    }

    @Test
    void aNamedCaIsVerifiedUnlessTlsIsDisabled(@TempDir Path directory) throws IOException {
        TestAuthority ca = new TestAuthority("ca");
        String url = postgres.url() + "&sslrootcert=";
        Path right = ca.own().writeCertificate(directory.resolve("right.crt"));
        Path wrong = new TestAuthority("other").own().writeCertificate(directory.resolve("wrong.crt"));
        // As with libpq, only verify-full compares the host name
        postgres.enableTls(ca.issue("database", "192.0.2.1"));
        for (String mode : List.of("", "&sslmode=allow", "&sslmode=prefer", "&sslmode=require", "&sslmode=verify-ca")) {
            connect(url + right + mode);
            for (Object bundle : List.of(wrong, directory.resolve("missing.crt"), "system")) {
                assertThatThrownBy(() -> connect(url + bundle + mode), "%s%s", bundle, mode)
                        .isInstanceOf(ComponentException.class)
                        .hasMessageContaining("cannot establish a TLS connection");
            }
        }
        String trustingAll = "&sslmode=require&sslfactory=org.postgresql.ssl.NonValidatingFactory";
        connect(url + right + trustingAll);
        assertThatThrownBy(() -> connect(url + wrong + trustingAll)).hasMessageContaining("could not be verified");
        assertThatThrownBy(() -> connect(url + right + "&ssl=true")).hasMessageContaining("could not be verified");
        connect(postgres.url() + "&sslmode=require");
        connect(url + "&sslmode=require");

        postgres.set("ssl", "off");
        assertThatThrownBy(() -> connect(url + right)).hasMessageContaining("does not support SSL");
        connect(url + right + "&sslmode=disable");
    }

    /** Makes one attempt. */
    private static void connect(String url) {
        new Connector(url, new Properties(), Optional.empty(), false).connect().close();
    }

    @Test
    void aSnapshotIsStoredBesideAppendsUnderRepeatableRead() throws SQLException {
        postgres.execute("ALTER ROLE kvorum SET default_transaction_isolation = 'repeatable read'");
        try (Journal journal = leader(postgres.url());
                Connection other = postgres.connect();
                Statement heartbeat = other.createStatement()) {
            journal.append(batch(1, 10));
            other.setAutoCommit(false);
            heartbeat.execute("UPDATE " + prefix + "_journal SET beat = beat + 1");
            CompletableFuture<Head> stored =
                    inBackground(() -> journal.completeSnapshot(new StoredSnapshot(1, 1, Bytes.EMPTY)));
            postgres.awaitResult("SELECT count(*)" + BACKENDS + " AND wait_event_type = 'Lock'", "1");
            other.commit();
            assertThat(stored.join().snapshot()).isOne();
        }
    }

    @Test
    void aStandbyBehindAPoolerServesNoRead() throws IOException {
        try (RealPooler pooler = new RealPooler(postgres, "transaction");
                Journal journal = leader(pooler.url());
                RealPostgres standby = postgres.startStandby(false)) {
            journal.append(batch(1, 10));
            pooler.repoint(postgres, standby);
            Await.until(() -> "a read fails", () -> {
                try {
                    assertThat(journal.head().last()).as("never stale").isOne();
                    return false;
                } catch (JournalUnavailableException refused) {
                    assertThat(refused).hasMessageContaining("standby");
                    return true;
                }
            });
        }
    }

    @Test
    void readsAreLimitedInBytes() {
        try (Journal journal = leader(postgres.url())) {
            for (int i = 1; i <= 20; i++) {
                journal.append(batch(i, 100_000));
            }
            assertThat(journal.read(1, 250_000)).extracting(Batch::last).containsExactly(1L, 2L, 3L);
            assertThat(journal.read(7, 1)).extracting(Batch::last).containsExactly(7L);
        }
    }

    @Test
    void fsyncOffIsRefusedUnlessTheMemberIsToldToAcceptIt() {
        postgres.set("fsync", "off");
        assertThatThrownBy(() -> open(postgres.url()).close())
                .hasMessageContainingAll("fsync=off", "--unsafe-no-fsync");

        Map<String, String> unsafe = Map.of("url", postgres.url(), "table-prefix", prefix, "unsafe-no-fsync", "true");
        try (Journal journal =
                PostgresSettings.opener(PostgresJournalTest.config(unsafe)).open()) {
            journal.lead(journal.create(CLUSTER, 0), 1);
        }
    }

    /** These are the settings that Neon documents. */
    @Test
    void fsyncOffIsAcceptedIfCommitsWaitForNeonsStorage() {
        postgres.set("fsync", "off");
        postgres.set("synchronous_standby_names", "walproposer");
        connect(postgres.url());

        postgres.set("synchronous_standby_names", "standby1");
        assertThatThrownBy(() -> connect(postgres.url())).hasMessageContaining("fsync=off");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "//HOST?password=s3cret",
                "//kvorum:s3cret@HOST/postgres",
                "//kvorum:s3cret@127.0.0.1/postgres",
                "//HOST/postgres/?password=s3cret",
                "//HOST/postgres&password=s3cret",
                "//HOST/postgres;password=s3cret",
                "//HOST/postgres?user=kvorum?password=s3cret",
                "//HOST/postgres?user=kvorum&sslmode=disable;password=s3cret",
                "//HOST/postgres?password=s3cret%zz",
                "//127.0.0.1:99999/postgres?password=s3cret"
            })
    void aMalformedUrlRevealsNoPassword(String rest) {
        String url = "jdbc:postgresql:" + rest.replace("HOST", "127.0.0.1:" + postgres.port());
        try (RecordedLog log = new RecordedLog()) {
            Throwable refusal =
                    catchThrowable(() -> PostgresSettings.opener(PostgresJournalTest.config(Map.of("url", url))));
            assertThat(refusal).isInstanceOf(ComponentException.class).hasMessageContaining("--consensus-journal-url");
            StringWriter trace = new StringWriter();
            refusal.printStackTrace(new PrintWriter(trace));
            assertThat(log.text() + trace).doesNotContain("s3cret");
        }
    }

    @Test
    void aPasswordFileMustBeReadableAndExcludesThePasswordSetting(@TempDir Path directory) {
        String file = directory.resolve("missing").toString();
        assertThatThrownBy(() -> PostgresSettings.opener(
                                PostgresJournalTest.config(Map.of("url", postgres.url(), "password-file", file)))
                        .open())
                .isInstanceOf(ComponentException.class)
                .hasMessageContainingAll("--consensus-journal-password-file", file);
        assertThatThrownBy(() -> PostgresSettings.opener(PostgresJournalTest.config(
                        Map.of("url", postgres.url(), "password-file", file, "password", "s3cret"))))
                .isInstanceOf(ComponentException.class)
                .hasMessageContaining("not both");
    }

    @Test
    void thePasswordSettingOverridesTheUrl() throws IOException {
        postgres.addRoleWithPassword("guarded", "r1ght");
        String url = postgres.url().replace("user=kvorum", "user=guarded&password=");
        try (RecordedLog log = new RecordedLog()) {
            open(url + "r1ght").close();
            assertThatThrownBy(() -> open(url + "wr0ng")).hasMessageContaining("password authentication failed");
            PostgresSettings.opener(PostgresJournalTest.config(Map.of("url", url + "wr0ng", "password", "r1ght")))
                    .open()
                    .close();
            assertThat(log.text())
                    .contains("--consensus-journal-password overrides")
                    .doesNotContain("r1ght", "wr0ng");
        }
    }
}

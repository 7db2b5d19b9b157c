package io.kvorum.e2e.client.ctl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.kvorum.api.etcdserverpb.AlarmRequest;
import io.kvorum.api.etcdserverpb.AlarmRequest.AlarmAction;
import io.kvorum.api.etcdserverpb.AlarmType;
import io.kvorum.cli.Invocation;
import io.kvorum.cli.NoProcess;
import io.kvorum.cli.Output;
import io.kvorum.client.EtcdClient;
import io.kvorum.client.error.EtcdException;
import io.kvorum.ctl.Program;
import io.kvorum.server.Kvorum;
import io.kvorum.tck.Await;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** {@code alarm disarm} while the cause of an alarm persists, and the alarms in the log. */
final class AlarmDisarmTest {
    private final Logger logger = (Logger) LoggerFactory.getLogger("io.kvorum.engine");
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();

    @TempDir
    Path directory;

    private record Result(int status, String output) {}

    @BeforeEach
    void recordTheLog() {
        log.start();
        logger.addAppender(log);
        logger.setLevel(Level.WARN); // other tests in this JVM change the root logger
    }

    @AfterEach
    void stopRecording() {
        logger.detachAppender(log);
        logger.setLevel(null);
    }

    @Test
    void theMemoryAlarmStaysAndOtherAlarmsAreDisarmed() {
        try (Kvorum server = start("state-memory-bytes", "1048576");
                EtcdClient client = client(server)) {
            assertThatThrownBy(() -> fill(client)).hasMessageContaining("--state-memory-bytes");
            client.maintenance()
                    .alarm(AlarmRequest.newBuilder()
                            .setAction(AlarmAction.ACTIVATE)
                            .setMemberID(7)
                            .setAlarm(AlarmType.NOSPACE)
                            .build());

            Result result = disarm("kvorumctl", server);

            assertThat(result.output()).contains("memberID:7 ", "still active", "--state-memory-bytes");
            assertThat(result.status()).isOne();
            assertLogged("cannot be disarmed", "--state-memory-bytes");
            assertThat(disarm("etcdctl", server).status()).isZero();
        }
    }

    @Test
    void theQuotaAlarmIsDisarmedWithAWarningThatItWillReturn() {
        try (Kvorum server = start("quota-backend-bytes", "1");
                EtcdClient client = client(server)) {
            assertThatThrownBy(() -> fill(client)).isInstanceOf(EtcdException.class);

            Result result = disarm("kvorumctl", server);

            assertThat(result.output()).contains("alarm:NOSPACE", "Warning:", "--quota-backend-bytes");
            assertThat(result.status()).isZero();
            assertLogged("was disarmed", "--quota-backend-bytes");
        }
    }

    @Test
    void theLogShowsTheBeginningAndTheEndOfTheQuotaAlarm() {
        try (Kvorum server = start("quota-backend-bytes", "1");
                EtcdClient client = client(server)) {
            logger.setLevel(Level.INFO);
            assertThatThrownBy(() -> fill(client)).isInstanceOf(EtcdException.class);
            Await.until(() -> count("is active") > 0, 90, "the alarm is logged");
            assertLogged("the NOSPACE alarm of member", "--quota-backend-bytes");

            disarm("kvorumctl", server);

            Await.until(() -> count("has ended") > 0, 90, "its end is logged");
            assertThat(count("is active")).isOne();
        }
    }

    private long count(String event) {
        synchronized (log) {
            return log.list.stream()
                    .map(ILoggingEvent::getFormattedMessage)
                    .filter(message -> message.startsWith("the NOSPACE alarm of member") && message.contains(event))
                    .count();
        }
    }

    private Kvorum start(String setting, String value) {
        return Kvorum.embedded().inMemory().port(0).setting(setting, value).start();
    }

    private static EtcdClient client(Kvorum server) {
        return EtcdClient.to(List.of(server.clientEndpoint()))
                .timeout(Duration.ofSeconds(90))
                .persistent(false)
                .build();
    }

    private static void fill(EtcdClient client) {
        for (int i = 0; i < 100; i++) {
            client.put(i + "k".repeat(300_000), "");
        }
    }

    /** The member logs before it responds. */
    private void assertLogged(String event, String setting) {
        synchronized (log) {
            assertThat(log.list)
                    .extracting(ILoggingEvent::getFormattedMessage)
                    .anySatisfy(message -> assertThat(message).contains(event, setting));
        }
    }

    private Result disarm(String program, Kvorum server) {
        ByteArrayOutputStream buffer = new ByteArrayOutputStream();
        Output out = Output.standard(buffer);
        int status = Program.run(new Invocation(
                program,
                List.of("alarm", "disarm", "--endpoints=" + server.clientEndpoint(), "--command-timeout=90s"),
                Map.of(),
                directory,
                InputStream.nullInputStream(),
                out,
                Output.error(buffer, out),
                new NoProcess()));
        return new Result(status, buffer.toString(StandardCharsets.UTF_8));
    }
}

package io.kvorum.journal.postgres;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kvorum.testing.Await;
import io.kvorum.testing.ChildProcess;
import io.kvorum.testing.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A PgBouncer between members and a database, as many teams have one. */
final class RealPooler implements AutoCloseable {
    private static final Duration START_LIMIT = Duration.ofSeconds(60);
    private static final Path PROGRAM = Path.of("/usr/sbin/pgbouncer");

    private final int port = FreePorts.next();
    private final Path settings;
    private final ChildProcess process;

    /**
     * Starts one; the calling test is skipped without the program.
     *
     * @param mode after what a connection of the database may go to another client: {@code session} or {@code transaction}
     */
    RealPooler(RealPostgres postgres, String mode) throws IOException {
        assumeTrue(Files.isExecutable(PROGRAM), "pgbouncer is not installed (Debian: pgbouncer)");
        Path users = Files.writeString(postgres.directory().resolve(mode + ".users"), "\"kvorum\" \"\"\n");
        settings = Files.writeString(
                postgres.directory().resolve(mode + ".ini"), """
                [databases]
                postgres = host=127.0.0.1 port=%d
                [pgbouncer]
                listen_addr = 127.0.0.1
                listen_port = %d
                unix_socket_dir =
                auth_type = trust
                auth_file = %s
                pool_mode = %s
                default_pool_size = 8
                """.formatted(postgres.port(), port, users, mode));
        List<String> command = new ArrayList<>(RealPostgres.asPostgres());
        command.addAll(List.of(PROGRAM.toString(), settings.toString()));
        process = ChildProcess.start(
                command, postgres.directory(), Files.createTempFile("kvorum-pooler-", ".log"), Map.of());
        Await.until(START_LIMIT, () -> "PgBouncer: " + process.log(), this::listens);
    }

    private boolean listens() {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return socket.isConnected();
        } catch (IOException notYet) {
            return false;
        }
    }

    /** Redirects the pool to another server. Clients stay connected. */
    void repoint(RealPostgres from, RealPostgres to) throws IOException {
        Files.writeString(settings, Files.readString(settings).replace("port=" + from.port(), "port=" + to.port()));
        process.signal("HUP");
    }

    String url() {
        return "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=kvorum";
    }

    @Override
    public void close() {
        process.close();
    }
}

package io.kvorum.journal.postgres;

import io.kvorum.journal.store.JournalUnavailableException;
import io.kvorum.spi.ComponentException;
import java.io.FileNotFoundException;
import java.security.GeneralSecurityException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.Properties;
import org.postgresql.Driver;
import org.postgresql.PGConnection;

/** Connects to the database, and distinguishes transient failures from those that an operator must fix. */
final class Connector {
    /**
     * Neon runs with fsync=off, but each commit waits for its "walproposer", which acts as a synchronous standby and confirms a commit when
     * Neon's storage has made it durable.
     */
    private static final String IS_DURABLE = "current_setting('fsync', true) IS DISTINCT FROM 'off'"
            + " OR current_setting('synchronous_standby_names', true) = 'walproposer'";

    private final String url;
    private final Properties properties = new Properties();
    private final Optional<PasswordFile> passwordFile;
    private final boolean acceptsFsyncOff;

    /**
     * @param url without credentials; its parameters override the defaults set here
     * @param passwordFile overrides the password in {@code credentials}
     */
    Connector(String url, Properties credentials, Optional<PasswordFile> passwordFile, boolean acceptsFsyncOff) {
        this.acceptsFsyncOff = acceptsFsyncOff;
        this.url = url;
        this.passwordFile = passwordFile;
        // After a failover, the old primary may still accept connections as a standby
        properties.setProperty("targetServerType", "primary");
        properties.setProperty("ApplicationName", "kvorum");
        properties.setProperty("connectTimeout", "5");
        properties.setProperty("loginTimeout", "10");
        // A call that times out is retried; it must not wait indefinitely for an unreachable host
        properties.setProperty("socketTimeout", "10");
        properties.setProperty("cancelSignalTimeout", "2");
        properties.setProperty("socketFactory", WriteTimeoutSocketFactory.class.getName());
        properties.setProperty("sslhostnameverifier", DatabaseCertificateVerifier.class.getName());
        properties.setProperty("tcpKeepAlive", "true");
        properties.putAll(credentials);
    }

    /**
     * Opens a connection.
     *
     * @throws ComponentException if the database rejects this member permanently
     * @throws JournalUnavailableException if a retry may succeed
     */
    Session connect() {
        Properties current = new Properties();
        current.putAll(properties);
        passwordFile.ifPresent(file -> current.setProperty("password", file.read()));
        try {
            Connection connection = new Driver().connect(NamedCa.enforcedIn(url), current);
            if (connection == null) {
                throw new ComponentException("the PostgreSQL driver does not accept --consensus-journal-url");
            }
            try {
                return inspect(connection);
            } catch (SQLException | ComponentException failure) {
                connection.close();
                throw failure;
            }
        } catch (SQLException failure) {
            if (isTlsMisconfigured(failure)) {
                throw new ComponentException(
                        "cannot establish a TLS connection to the journal's database: " + failure.getMessage()
                                + ". Specify its CA bundle with sslmode=verify-full&sslrootcert=FILE in --consensus-journal-url",
                        failure);
            }
            String state = stateOf(failure);
            // Wrong user or password, unknown database, no CONNECT privilege, or TLS required but not in use
            if (state.equals("08004") || state.startsWith("28") || state.startsWith("3D") || state.equals("42501")) {
                throw new ComponentException(
                        "the journal's database rejected the connection: " + failure.getMessage()
                                + ". Check --consensus-journal-url, --consensus-journal-user and "
                                + passwordFile
                                        .map(file -> "the password in " + file.path())
                                        .orElse("--consensus-journal-password"),
                        failure);
            }
            throw unavailable(failure);
        }
    }

    /** The server properties of a new connection. */
    private record Server(int backendPid, boolean durable) {}

    private Session inspect(Connection connection) throws SQLException {
        Session session = new Session(connection);
        Server server = session.query(
                        "SELECT pg_backend_pid(), " + IS_DURABLE, row -> new Server(row.getInt(1), row.getBoolean(2)))
                .orElseThrow();
        // A pooler reports a process id of its own. It may run each transaction on a connection that lacks the prepared
        // statement
        PGConnection driver = connection.unwrap(PGConnection.class);
        if (!url.contains("prepareThreshold=") && server.backendPid() != driver.getBackendPID()) {
            driver.setPrepareThreshold(0);
        }
        if (!server.durable() && !acceptsFsyncOff) {
            throw new ComponentException("the journal's database runs with fsync=off, so a power failure could lose"
                    + " acknowledged writes. Set fsync=on in PostgreSQL or, for tests only, pass --unsafe-no-fsync");
        }
        return session;
    }

    /** Whether a file is missing or a certificate is not trusted, which a retry does not fix. */
    private static boolean isTlsMisconfigured(SQLException failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof FileNotFoundException || cause instanceof GeneralSecurityException) {
                return true;
            }
        }
        return false;
    }

    static JournalUnavailableException unavailable(SQLException failure) {
        return new JournalUnavailableException("PostgreSQL: " + failure.getMessage(), failure);
    }

    static String stateOf(SQLException failure) {
        return failure.getSQLState() == null ? "" : failure.getSQLState();
    }
}

package io.kvorum.journal.postgres;

import io.kvorum.spi.ComponentException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Pattern;
import org.postgresql.Driver;

/**
 * A JDBC URL, separated from its credentials. The driver logs URLs that it cannot parse, and errors quote the names of hosts, databases
 * and roles. So the driver sees only a URL in which no password can be hiding, and errors of this class never quote the URL.
 */
final class JdbcUrl {
    private static final String HOST = "(?:[\\p{L}\\p{N}._-]*|\\[[\\w:.%]+])(?::\\d{1,5})?";
    private static final String DATABASE = "[^/=&;@:]*";
    private static final Pattern ADDRESS = Pattern.compile(
            "jdbc:postgresql:(?://" + HOST + "(?:," + HOST + ")*/" + DATABASE + "|//|/|" + DATABASE + ")");
    private static final Set<String> CREDENTIALS = Set.of("user", "password", "sslpassword");

    private final String withoutCredentials;
    private final Map<String, String> credentials;

    private JdbcUrl(String withoutCredentials, Map<String, String> credentials) {
        this.withoutCredentials = withoutCredentials;
        this.credentials = credentials;
    }

    /** @throws ComponentException if the URL is malformed */
    static JdbcUrl parse(String url) {
        String[] parts = url.split("\\?", 2);
        if (!ADDRESS.matcher(parts[0]).matches()) {
            throw malformed();
        }
        List<String> kept = new ArrayList<>();
        Map<String, String> credentials = new LinkedHashMap<>();
        for (String parameter : parts.length == 1 ? new String[0] : parts[1].split("&")) {
            String[] pair = parameter.split("=", 2);
            String value = pair.length == 1 ? "" : decode(pair[1]);
            boolean secret = CREDENTIALS.contains(pair[0]) && !pair[0].equals("user");
            // A wrong separator makes the password part of another parameter
            if (!secret && parameter.toLowerCase(Locale.ROOT).contains("password=")) {
                throw malformed();
            }
            if (CREDENTIALS.contains(pair[0])) {
                credentials.put(pair[0], value);
            } else {
                kept.add(parameter);
            }
        }
        String withoutCredentials = parts[0] + (kept.isEmpty() ? "" : "?" + String.join("&", kept));
        if (Driver.parseURL(withoutCredentials, new Properties()) == null) {
            throw malformed();
        }
        return new JdbcUrl(withoutCredentials, credentials);
    }

    private static String decode(String value) {
        try {
            return URLDecoder.decode(value, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException quotesTheValue) {
            throw malformed();
        }
    }

    private static ComponentException malformed() {
        return new ComponentException("--consensus-journal-url is malformed. Expected"
                + " jdbc:postgresql://HOST:PORT/DATABASE?NAME=VALUE&NAME=VALUE, with special characters percent-encoded. Pass"
                + " credentials in --consensus-journal-user and --consensus-journal-password");
    }

    String withoutCredentials() {
        return withoutCredentials;
    }

    /** The user and the passwords, as properties for the driver. */
    Properties credentials() {
        Properties properties = new Properties();
        properties.putAll(credentials);
        return properties;
    }
}

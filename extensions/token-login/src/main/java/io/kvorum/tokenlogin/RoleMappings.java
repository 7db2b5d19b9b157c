package io.kvorum.tokenlogin;

import io.kvorum.spi.ComponentException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Parses {@code --token-login-roles}: {@code value=role} pairs separated by commas. Values are quoted as in CSV. */
final class RoleMappings {
    /** Wildcards, regular expressions, variables, other separators and quotes, and invisible characters. */
    private static final Pattern SUSPECT = Pattern.compile("[*^$\\[{>=|;'`\\v\\p{Pi}\\p{Pf}\\p{Cf}[\\p{Zs}&&[^ ]]]");

    private RoleMappings() {}

    /**
     * Returns the roles by claim value.
     *
     * @throws ComponentException if an entry is malformed or ambiguous
     */
    static Map<String, Set<String>> parse(String text) {
        Map<String, Set<String>> roles = new HashMap<>();
        for (String entry : entries(text)) {
            int equals = entry.lastIndexOf('=');
            String value = entry.substring(0, Math.max(0, equals)).strip();
            String role = entry.substring(equals + 1).strip();
            if (value.isEmpty() || role.isEmpty() || role.contains("\"")) {
                throw invalid(entry);
            }
            if (value.startsWith("\"")) {
                value = unquote(value, entry);
            } else if (value.contains("\"") || value.contains("=") && !roles.isEmpty()) {
                // This may be the end of an LDAP name, whose other parts have been taken for entries.
                throw invalid(entry);
            }
            roles.computeIfAbsent(value, unused -> new HashSet<>()).add(role);
        }
        return roles;
    }

    /** Describes the entries that are valid, but were probably not meant literally. Quoting a value avoids the warning about it. */
    static List<String> warnings(String text) {
        List<String> warnings = new ArrayList<>();
        for (String entry : entries(text)) {
            int equals = entry.lastIndexOf('=');
            String value = entry.substring(0, equals).strip();
            String role = entry.substring(equals + 1).strip();
            if (!value.startsWith("\"") && SUSPECT.matcher(value).find()
                    || SUSPECT.matcher(role).find()
                    || role.contains(" ")) {
                warnings.add("--token-login-roles: the literal claim value <" + value + "> is mapped to the one role <"
                        + role
                        + ">. Mappings have no wildcards, single quotes or invisible characters, and only commas separate"
                        + " them; put a value in double quotes if it is intended");
            }
        }
        return warnings;
    }

    /** Splits at the commas outside quotes. */
    private static List<String> entries(String text) {
        List<String> entries = new ArrayList<>();
        boolean quoted = false;
        int start = 0;
        for (int i = 0; i <= text.length(); i++) {
            if (i == text.length() || text.charAt(i) == ',' && !quoted) {
                entries.add(text.substring(start, i).strip());
                start = i + 1;
            } else if (text.charAt(i) == '"') {
                quoted = !quoted;
            }
        }
        entries.removeIf(String::isEmpty);
        return entries;
    }

    private static String unquote(String value, String entry) {
        String inner = value.length() > 2 && value.endsWith("\"") ? value.substring(1, value.length() - 1) : "\"";
        if (inner.replace("\"\"", "").contains("\"")) {
            throw invalid(entry);
        }
        return inner.replace("\"\"", "\"");
    }

    private static ComponentException invalid(String entry) {
        return new ComponentException("--token-login-roles contains '" + entry
                + "'; write each entry as value=role, for example developers=writer, and put a value that contains"
                + " a comma or an equals sign in double quotes: \"CN=dev,DC=example\"=writer");
    }
}

package io.kvorum.server.config;

import io.kvorum.server.config.setting.UserSettings;
import io.kvorum.server.config.source.Findings;
import io.kvorum.server.config.source.Given;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Checks the settings for root's password. A template that fails leaves them empty, and the member would start without authentication. */
final class RootPassword {
    private RootPassword() {}

    static void check(Map<String, Given> given, Findings findings) {
        List<Given> named = Stream.of(UserSettings.AUTH_ROOT_PASSWORD_FILE, UserSettings.AUTH_ROOT_PASSWORD)
                .map(key -> given.get(key.name()))
                .filter(Objects::nonNull)
                .toList();
        long withValue = named.stream().filter(value -> !value.text().isBlank()).count();
        if (withValue == 0) {
            named.forEach(value -> findings.refuse("--" + value.name() + " (" + value.origin() + ") is empty"
                    + value.lineSuffix() + "; give it a value, or remove it to start without authentication"));
        } else if (withValue > 1) {
            findings.warn(named.get(1).origin() + " has no effect on root's password, because --"
                    + named.get(0).name() + " is set");
        }
    }
}

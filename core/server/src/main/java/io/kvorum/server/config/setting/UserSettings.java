package io.kvorum.server.config.setting;

import static io.kvorum.server.config.setting.SettingGroup.AUTH;

import io.kvorum.spi.config.ConfigKey;
import java.util.List;

/** Settings of users (section 2.4 of the contract). */
public final class UserSettings {
    public static final ConfigKey<String> AUTH_TOKEN =
            ConfigKey.text("auth-token", "simple", "Type of authentication tokens: simple, or jwt with options.");
    public static final ConfigKey<Long> BCRYPT_COST = Keys.unsigned(
                    "bcrypt-cost",
                    10,
                    "Cost factor of bcrypt password hashes, 4 to 31; other values are treated as 10.")
            .withReplacement(cost -> cost < 4 || cost > 31 ? 10L : cost, "the bcrypt cost must be 4 to 31");
    public static final ConfigKey<Long> AUTH_TOKEN_TTL = Keys.unsigned(
                    "auth-token-ttl", 300, "Time after which an unused simple token expires, in seconds; 0 means 300.")
            .withReplacement(
                    seconds -> seconds == 0 ? 300L : seconds,
                    "tokens would expire immediately, so no user could log in");
    public static final ConfigKey<String> AUTH_ROOT_PASSWORD_FILE = ConfigKey.text(
            "auth-root-password-file",
            "",
            "File with a password. If authentication is disabled at startup, the member gives root this password and"
                    + " enables authentication before it serves clients.");
    public static final ConfigKey<String> AUTH_ROOT_PASSWORD = ConfigKey.text(
                    "auth-root-password",
                    "",
                    "The password itself, in place of --auth-root-password-file. ETCD_ROOT_PASSWORD sets it too.")
            .withSecretValue();

    private UserSettings() {}

    static List<Setting> all() {
        return List.of(
                Setting.active(AUTH, AUTH_TOKEN),
                Setting.active(AUTH, BCRYPT_COST),
                Setting.active(AUTH, AUTH_TOKEN_TTL),
                Setting.active(AUTH, AUTH_ROOT_PASSWORD_FILE),
                Setting.active(AUTH, AUTH_ROOT_PASSWORD));
    }
}

package io.kvorum.server.config.source;

import io.kvorum.server.config.setting.NameRule;
import io.kvorum.server.config.setting.SettingCatalog;
import io.kvorum.spi.config.ConfigKey;

/** Durations in the configuration file, where etcd takes a number without a unit as nanoseconds (C5). */
record FileDurations(SettingCatalog catalog, Findings findings) {
    private static final ConfigKey<Long> WHOLE_NUMBER =
            ConfigKey.number("number", 0, Long.MIN_VALUE, Long.MAX_VALUE, "A whole number.");

    private static final long PLAUSIBLE_NANOSECONDS = 1_000_000;

    /**
     * Returns the value with its unit. A number that was probably not meant as nanoseconds counts as unset. That is harmless for etcd's
     * durations, which only tune a member, but others say how long data is kept.
     *
     * @param place the file and the line
     */
    String text(String setting, FileValue value, String place) {
        long number;
        try {
            number = WHOLE_NUMBER.parse(GivenValues.trimmed(value.number()));
        } catch (IllegalArgumentException withUnit) {
            return value.text();
        }
        boolean etcds = NameRule.of(setting, catalog).action() == NameRule.Action.NANOSECONDS;
        if (number == 0 || (etcds && (number < 0 || number >= PLAUSIBLE_NANOSECONDS))) {
            return number + "ns";
        }
        String remedy = "; for seconds, write " + number + "s (other units are h, m, ms, us and ns)";
        if (etcds) {
            findings.warn(place + " has no unit, so its default applies" + remedy);
        } else {
            findings.refuse("error loading config file " + place + " has no unit" + remedy);
        }
        return "";
    }
}

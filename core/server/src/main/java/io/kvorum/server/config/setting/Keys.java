package io.kvorum.server.config.setting;

import io.kvorum.spi.config.ConfigKey;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** Kinds of values that etcd's flags have beside the common ones. */
final class Keys {
    private Keys() {}

    static ConfigKey<UrlList> urls(String name, UrlList defaultValue, String doc) {
        return ConfigKey.of(name, "URLs", defaultValue, doc, UrlList::parse);
    }

    static ConfigKey<Long> unsigned(String name, long defaultValue, String doc) {
        return signed(name, defaultValue, doc).withCheck(value -> value >= 0, "must not be negative");
    }

    /** Larger numbers are taken, as by etcd, and count as the largest that is of use. */
    static ConfigKey<Long> upTo(String name, long defaultValue, long most, String doc) {
        return unsigned(name, defaultValue, doc)
                .withReplacement(value -> Math.min(value, most), "larger values make no difference");
    }

    static ConfigKey<Long> signed(String name, long defaultValue, String doc) {
        return ConfigKey.number(name, defaultValue, Long.MIN_VALUE, Long.MAX_VALUE, doc);
    }

    /** Whether it is no time at all, or less. */
    static boolean isNone(Duration time) {
        return time.isZero() || time.isNegative();
    }

    static ConfigKey<Duration> seconds(String name, long seconds, String doc) {
        return ConfigKey.duration(name, Duration.ofSeconds(seconds), doc);
    }

    static ConfigKey<Duration> milliseconds(String name, long milliseconds, String doc) {
        return ConfigKey.duration(name, Duration.ofMillis(milliseconds), doc);
    }

    /** One of some texts, refused with a message that has the wrong text in it. */
    static ConfigKey<String> oneOf(String name, List<String> texts, String message, String doc) {
        return ConfigKey.of(name, String.join("|", texts), texts.get(0), doc, text -> {
            if (!texts.contains(text)) {
                throw new IllegalArgumentException(String.format(Locale.ROOT, message, text));
            }
            return text;
        });
    }
}

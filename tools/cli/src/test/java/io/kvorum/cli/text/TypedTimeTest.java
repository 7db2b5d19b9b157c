package io.kvorum.cli.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Instant;
import java.time.ZonedDateTime;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TypedTimeTest {
    private static final ZonedDateTime NOW = ZonedDateTime.parse("2026-12-22T15:00+01:00[Europe/Berlin]");

    @ParameterizedTest
    @CsvSource({
        "2026-12-22T13:03:04.5Z, 2026-12-22T13:03:04.5Z",
        "2026-12-22t13:03:04z, 2026-12-22T13:03:04Z",
        "2026-12-22 14:03, 2026-12-22T14:03:00+01:00 (Europe/Berlin)",
        "2026-12-22 9:03 UTC, 2026-12-22T09:03:00Z",
        "2026-12-22 06:03 America/New_York, 2026-12-22T06:03:00-05:00 (America/New_York)",
        "2026-10-25 02:30 +02:00, 2026-10-25T02:30:00+02:00",
        "15m ago, 2026-12-22T14:45:00+01:00 (Europe/Berlin)",
        "1h30m5s ago, 2026-12-22T13:29:55+01:00 (Europe/Berlin)",
        "2 days 10 minutes ago, 2026-12-20T14:50:00+01:00 (Europe/Berlin)"
    })
    void aTimeIsResolved(String typed, String resolved) {
        TypedTime time = TypedTime.parse(typed, NOW);
        assertThat(time).hasToString(resolved);
        assertThat(time.isRelative()).isEqualTo(typed.endsWith("ago"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Now | 2026-12-22T14:00:00Z | true",
                "1 Week AGO | 2026-12-15T14:00:00Z | true",
                "@1797944580.25 | 2026-12-22T13:03:00.250Z | false",
                "2026-12-22T14:03:04,123456789+01:00 | 2026-12-22T13:03:04.123456789Z | false",
                "2026-12-22 06:03 america/new_york | 2026-12-22T11:03:00Z | false",
                "Tue Dec  1 14:03:04 UTC 2026 | 2026-12-01T14:03:04Z | false",
                "Tue Dec 22 02:03:04 PM CET 2026 | 2026-12-22T13:03:04Z | false",
                "Sun Oct 25 02:30:00 CEST 2026 | 2026-10-25T00:30:00Z | false",
                "Tue Dec 22 14:03:04 +03 2026 | 2026-12-22T11:03:04Z | false"
            })
    void theFormsOfTheDateCommandAreAccepted(String typed, Instant instant, boolean isRelative) {
        TypedTime time = TypedTime.parse(typed, NOW);
        assertThat(time.instant()).isEqualTo(instant);
        assertThat(time.isRelative()).isEqualTo(isRelative);
    }

    @ParameterizedTest
    @CsvSource({
        "Tue Dec 22 08:03:00 CST 2026, the time zone \"CST\" is ambiguous",
        "2026-10-25 02:30, occurs twice in Europe/Berlin",
        "2026-03-29 02:30, does not exist in Europe/Berlin",
        "2026-12-22 08:03 CST, the time zone \"CST\" is ambiguous",
        "2026-12-22 02:03 pm, is ambiguous",
        "2026-12-22 15:01, is in the future",
        "2026-02-30 10:00, is not a valid time",
        "2026-12-22 10:00 Mars/Olympus, is not a valid time",
        "14:03, is ambiguous or not a time",
        "2026-12-22, is ambiguous or not a time",
        "03/04/2026 10:00, is ambiguous or not a time",
        "15m, is ambiguous or not a time",
        "15 ago, is ambiguous or not a time",
        "5ms ago, is ambiguous or not a time",
        "1 month ago, is ambiguous or not a time"
    })
    void anAmbiguousOrInvalidTimeIsRefused(String typed, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> TypedTime.parse(typed, NOW))
                .withMessageContaining(message);
    }
}

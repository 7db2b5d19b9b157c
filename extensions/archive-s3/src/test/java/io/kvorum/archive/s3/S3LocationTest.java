package io.kvorum.archive.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class S3LocationTest {
    private static S3Location parse(String url) {
        return S3Location.parse(URI.create(url));
    }

    @ParameterizedTest
    @CsvSource({"s3://bucket, ''", "s3://bucket/, ''", "s3://bucket/a/b, a/b/", "s3://bucket/a%20b/, a b/"})
    void aPrefixEndsWithASlash(String url, String prefix) {
        assertThat(parse(url))
                .isEqualTo(new S3Location(
                        "bucket", prefix, Optional.empty(), Optional.empty(), false, Duration.ofSeconds(30), 16 << 20));
    }

    @Test
    void anEndpointImpliesPathStyleAccess() {
        String url = "s3://bucket?endpoint=https://s3.example.com:9000&region=auto&timeout-seconds=5&part-mib=512";
        assertThat(parse(url))
                .isEqualTo(new S3Location(
                        "bucket",
                        "",
                        Optional.of("auto"),
                        Optional.of(URI.create("https://s3.example.com:9000")),
                        true,
                        Duration.ofSeconds(5),
                        512 << 20));
        assertThat(parse(url + "&path-style=false").pathStyle()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "s3:/hunter2, bucket name",
        "s3://bucket#hunter2, bucket name",
        "s3://bucket//hunter2, prefix",
        "s3://bucket/hunter2/.., prefix",
        "s3://bucket?secret=hunter2, unknown option",
        "s3://bucket?hunter2, unknown option",
        "s3://bucket?region=a&region=hunter2, given twice",
        "s3://bucket?region=hunter2/, region must",
        "s3://bucket?endpoint=hunter2:9000, endpoint must",
        "s3://bucket?endpoint=http://me:hunter2@host, endpoint must",
        "s3://bucket?endpoint=http://host:hunter2, endpoint must",
        "s3://bucket?path-style=hunter2, true or false",
        "s3://bucket?timeout-seconds=hunter2, from 1 to 3600",
        "s3://bucket?part-mib=4, from 5 to 512"
    })
    void anInvalidUrlIsRejectedWithoutBeingQuoted(String url, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> parse(url))
                .withMessageContaining(message)
                .withMessageNotContaining("hunter2");
    }
}

package io.kvorum.archive.store;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.spi.ComponentException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ObjectStoresTest {
    @ParameterizedTest
    @CsvSource({
        "file://backup/kvorum, three slashes",
        "ftp://backup/kvorum, no installed plug-in supports",
        "s3://id:hunter2@bucket/prefix, must not contain credentials",
        "s3://id:hunter2/x@bucket/prefix, must not contain credentials",
        "s3://id:hunter2 @bucket, invalid archive URL"
    })
    void anInvalidUrlIsRefusedWithoutRepeatingIt(String url, String message) {
        assertThatThrownBy(() -> ObjectStores.open(url))
                .isInstanceOf(ComponentException.class)
                .hasMessageContaining(message)
                .hasMessageNotContaining("hunter2");
    }
}

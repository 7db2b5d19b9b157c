package io.kvorum.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.spi.storage.StorageCorruptionException;
import java.io.ByteArrayInputStream;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ImageFileTest {
    private static final ImageFile MANIFEST = new ImageFile("MANIFEST-000005", 10, 1);

    private static List<ImageFile> transfer(ImageFile... files) {
        return ImageFile.decode(new ByteArrayInputStream(ImageFile.encode(List.of(files))));
    }

    @Test
    void aListNeedsAManifest() {
        ImageFile table = new ImageFile("000012.sst", 1L << 33, 0);
        assertThat(transfer(table, MANIFEST)).containsExactly(table, MANIFEST);
        assertThatThrownBy(() -> transfer(table)).isInstanceOf(StorageCorruptionException.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "../1.sst",
                "/1.sst",
                "a\\1.sst",
                "1.sst\n",
                "CURRENT",
                "kvorum.used",
                "000004.log",
                "MANIFEST-000005",
                "MANIFEST-6"
            })
    void otherNamesAreRejected(String name) {
        assertThatThrownBy(() -> transfer(MANIFEST, new ImageFile(name, 1, 0)))
                .isInstanceOf(StorageCorruptionException.class);
    }
}

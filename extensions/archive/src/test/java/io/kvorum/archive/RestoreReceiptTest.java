package io.kvorum.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.archive.format.RestoreReceipt;
import io.kvorum.archive.store.ObjectStores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RestoreReceiptTest {
    @Test
    void format1NamesItsTimelineButNoLocation(@TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve(RestoreReceipt.FILE), "1 3-5f0c2a91\n");

        RestoreReceipt receipt = RestoreReceipt.read(directory).orElseThrow();

        assertThat(receipt.timelineId()).isEqualTo("3-5f0c2a91");
        assertThat(receipt.isFrom("/backup")).isFalse();
    }

    @Test
    void theSpellingsOfALocationAreEqual() {
        assertThat(ObjectStores.canonical("file:///my%20backup/")).isEqualTo(ObjectStores.canonical("/x/../my backup"));
        assertThat(ObjectStores.canonical("S3://bucket/a/?region=x"))
                .isEqualTo(ObjectStores.canonical("s3://bucket/a"));
        assertThat(ObjectStores.canonical("s3://bucket/a")).isNotEqualTo(ObjectStores.canonical("s3://bucket/b"));
    }

    @Test
    void anInaccessibleReceiptIsAnError(@TempDir Path directory) throws IOException {
        Path file = directory.resolve(RestoreReceipt.FILE);
        Files.createSymbolicLink(file, file);

        assertThatThrownBy(() -> RestoreReceipt.read(directory)).isInstanceOf(IOException.class);
    }
}

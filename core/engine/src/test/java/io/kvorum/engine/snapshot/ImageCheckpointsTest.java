package io.kvorum.engine.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.state.mvcc.CheckpointFile;
import io.kvorum.state.mvcc.CheckpointFiles;
import io.kvorum.state.snapshot.DamagedSnapshotException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class ImageCheckpointsTest {
    private static final String FULL = "full".repeat(100_000);
    private static final byte IMAGE = 42;

    private final CheckpointFiles own = CheckpointFiles.inMemory();
    private final CheckpointFiles received = CheckpointFiles.inMemory();

    @BeforeEach
    void writeCheckpoints() throws IOException {
        write(own.full(), FULL);
        write(own.differential(), "differential");
    }

    @Test
    void theReceiverGetsBothCheckpointsAsTheyWereWhenTheSnapshotWasOpened() throws IOException {
        List<CheckpointFile.Content> sections = ImageCheckpoints.open(Optional.of(own));
        write(own.full(), "newer");
        InputStream snapshot = snapshotOf(sections);

        ImageCheckpoints.receive(snapshot, Optional.of(received));

        assertThat(received.full().read()).hasContent(FULL);
        assertThat(received.differential().read()).hasContent("differential");
        assertThat(snapshot.readAllBytes()).containsExactly(IMAGE);
    }

    @Test
    void aReceiverWithoutCheckpointsSkipsThem() throws IOException {
        InputStream snapshot = snapshotOf(ImageCheckpoints.open(Optional.of(own)));

        ImageCheckpoints.receive(snapshot, Optional.empty());

        assertThat(snapshot.readAllBytes()).containsExactly(IMAGE);
    }

    @Test
    void theCheckpointOfAnEarlierTransferIsNotUsed() throws IOException {
        write(received.full(), "earlier");

        ImageCheckpoints.receive(snapshotOf(ImageCheckpoints.open(Optional.empty())), Optional.of(received));

        assertThat(received.full().size()).isZero();
    }

    @Test
    void aTruncatedSnapshotIsRejected() throws IOException {
        byte[] start = snapshotOf(ImageCheckpoints.open(Optional.of(own))).readNBytes(1_000);

        assertThatThrownBy(() -> ImageCheckpoints.receive(new ByteArrayInputStream(start), Optional.of(received)))
                .isInstanceOf(DamagedSnapshotException.class);
    }

    private static void write(CheckpointFile file, String content) throws IOException {
        try (OutputStream draft = file.appendToDraft()) {
            draft.write(content.getBytes(StandardCharsets.US_ASCII));
        }
        file.commitDraft();
    }

    private static InputStream snapshotOf(List<CheckpointFile.Content> sections) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(2 * FULL.length());
        for (CheckpointFile.Content section : sections) {
            section.read(0, bytes);
        }
        bytes.put(IMAGE);
        return new ByteArrayInputStream(bytes.array(), 0, bytes.position());
    }
}

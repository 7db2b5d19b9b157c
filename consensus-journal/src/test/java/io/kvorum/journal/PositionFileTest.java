package io.kvorum.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.spi.ComponentException;
import io.kvorum.spi.volume.Volume;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PositionFileTest {
    @Test
    void theLastPositionIsReadAndEveryChangedByteIsDetected(@TempDir Path directory) throws IOException {
        try (PositionFile writer = new PositionFile(Volume::local, () -> directory);
                PositionFile reader = new PositionFile(Volume::local, () -> directory)) {
            assertThat(reader.load()).isEqualTo(Position.START);
            writer.save(new Position(1, 2, 3), true);
            writer.save(new Position(4, 2, -3), false);
            assertThat(reader.load()).isEqualTo(new Position(4, 2, -3));

            Path file = directory.resolve(PositionFile.NAME);
            byte[] intact = Files.readAllBytes(file);
            for (int i = 0; i < intact.length; i++) {
                byte[] changed = intact.clone();
                changed[i] ^= 1;
                Files.write(file, changed);
                assertThatThrownBy(reader::load)
                        .isInstanceOf(ComponentException.class)
                        .hasMessageContaining(file.toString());
            }
        }
    }
}

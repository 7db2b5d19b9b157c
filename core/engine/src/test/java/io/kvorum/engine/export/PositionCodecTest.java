package io.kvorum.engine.export;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.export.ExportPosition;
import java.io.IOException;
import java.util.HexFormat;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PositionCodecTest {
    private static final Bytes FORMAT_1 = Bytes.wrap(HexFormat.of()
            .parseHex("01" + "0001" + "0004" + "66656564" + "0000000000000010" + "0000000000000002" + "0000000000000007"
                    + "0000000000000100"));
    private static final Map<String, ExportPosition> POSITIONS = Map.of("feed", new ExportPosition(16, 2, 7, 256));

    @Test
    void formatOneIsStable() throws IOException {
        assertThat(PositionCodec.decode(FORMAT_1)).isEqualTo(POSITIONS);
        assertThat(PositionCodec.encode(POSITIONS)).isEqualTo(FORMAT_1);
    }

    @Test
    void truncatedAndNewerInputIsRejected() {
        assertThatThrownBy(() -> PositionCodec.decode(FORMAT_1.slice(0, 20))).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> PositionCodec.decode(Bytes.wrap(new byte[] {2})))
                .hasMessageContaining("format 2");
    }
}

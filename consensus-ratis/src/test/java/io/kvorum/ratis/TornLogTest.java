package io.kvorum.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.spi.ComponentException;
import io.kvorum.spi.consensus.Bootstrap;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.tck.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A torn write at the end of a segment that Ratis wrote is dropped; damage prevents the start. */
@Tag("slow")
final class TornLogTest {
    private static final int COMMANDS = 140;
    private static final int SECTOR_BYTES = 512;
    private static final RatisSettings SETTINGS =
            new RatisSettings(Duration.ofMillis(50), Duration.ofMillis(1_000), true, 10_000, 1_000);

    @TempDir
    Path directory;

    private final String network = UUID.randomUUID().toString();
    private final List<ClusterMember> members = new ArrayList<>();
    /** Where each entry starts, and where the last one ends. Entry 0 is the configuration. */
    private final List<Integer> offsets = new ArrayList<>();

    private Path segment;
    private byte[] intact;

    @BeforeEach
    void writeALog() throws IOException {
        ClusterMember member = newMember();
        member.start(new Bootstrap.New(new Membership(List.of(member.member(false)), List.of())));
        Await.until(member::leads, 90, "a leader");
        for (int i = 1; i <= COMMANDS; i++) {
            member.propose(i + "x".repeat(i > COMMANDS - 3 ? 1_200 : 40));
        }
        Await.until(() -> member.machine().commandCount() == COMMANDS, 90, "all commands");
        member.stop();
        segment = member.log().openSegment().orElseThrow();
        // A clean stop removes the preallocated zeros; a crash leaves them
        intact = Arrays.copyOf(Files.readAllBytes(segment), 64 << 10);
        int offset = "RaftLog1".length();
        for (int i = 0; i <= COMMANDS; i++) {
            offsets.add(offset);
            CodedInputStream frame = CodedInputStream.newInstance(intact, offset, 5);
            int length = frame.readRawVarint32();
            offset += frame.getTotalBytesRead() + length + Integer.BYTES;
        }
        offsets.add(offset);
    }

    @AfterEach
    void close() {
        members.forEach(ClusterMember::close);
    }

    /** It has applied nothing yet, and uses the files of the previous one. */
    private ClusterMember newMember() {
        ClusterMember member = new ClusterMember(1, directory, network, SETTINGS, new CommonHistory());
        members.add(member);
        return member;
    }

    private byte[] zeroed(int from, int to) {
        byte[] content = intact.clone();
        Arrays.fill(content, from, to, (byte) 0);
        return content;
    }

    private byte[] withoutSectorAfter(int offset) {
        int sector = (offset / SECTOR_BYTES + 1) * SECTOR_BYTES;
        return zeroed(sector, sector + SECTOR_BYTES);
    }

    private void assertStartsWith(int commands, byte[] content) throws IOException {
        Files.write(segment, content);
        ClusterMember member = newMember();
        member.restart();
        Await.until(member::leads, 90, "a leader after the restart");
        assertThat(member.machine().commandCount()).isEqualTo(commands);
        member.propose("afterwards");
        Await.until(() -> member.machine().commandCount() == commands + 1, 90, "a new command");
        member.kill();
        member.restart();
        Await.until(() -> member.machine().commandCount() == commands + 1, 90, "the replay");
    }

    private void assertRefused(byte[] content, int offset) throws IOException {
        Files.write(segment, content);
        assertThatThrownBy(newMember()::restart)
                .isInstanceOf(ComponentException.class)
                .hasMessageContaining(segment + " is damaged at offset " + offset);
        assertThat(segment).hasBinaryContent(content);
    }

    @Test
    void aTornLastEntryIsDropped() throws IOException {
        assertStartsWith(COMMANDS - 1, zeroed(offsets.get(COMMANDS) + 600, intact.length));
    }

    @Test
    void entriesAfterASectorThatWasNotWrittenAreDropped() throws IOException {
        assertStartsWith(COMMANDS - 3, withoutSectorAfter(offsets.get(COMMANDS - 2)));
    }

    @Test
    void aWriteMayEndAtAnyByte() {
        int start = offsets.get(COMMANDS);
        for (int end = start + 1; end < offsets.get(COMMANDS + 1); end++) {
            byte[] preallocated = zeroed(end, intact.length);
            if (!Arrays.equals(preallocated, intact)) {
                assertThat(new OpenSegment(preallocated, 0).defect())
                        .as("zeros from %d", end)
                        .contains(new OpenSegment.Defect(start, COMMANDS, true));
            }
            assertThat(new OpenSegment(Arrays.copyOf(intact, end), 0).defect())
                    .as("end of file at %d", end)
                    .contains(new OpenSegment.Defect(start, COMMANDS, true));
        }
    }

    @Test
    void aFlippedBitIsDamage() throws IOException {
        for (int at = offsets.get(100); at < offsets.get(103); at++) {
            for (int bit = 0; bit < Byte.SIZE; bit++) {
                byte[] content = intact.clone();
                content[at] ^= (byte) (1 << bit);
                // A zero in the last byte of a sector cannot be told from a sector that was not written
                if (content[at] != 0) {
                    assertThat(new OpenSegment(content, 0).defect())
                            .as("bit %d at %d", bit, at)
                            .hasValueSatisfying(
                                    defect -> assertThat(defect.torn()).isFalse());
                }
            }
        }
        byte[] content = intact.clone();
        content[offsets.get(COMMANDS - 1) + 100] ^= 1;
        assertRefused(content, offsets.get(COMMANDS - 1));
    }

    @Test
    void anEmptySectorBeforeTheLastSyncIsDamage() throws IOException {
        assertRefused(zeroed(offsets.get(1), SECTOR_BYTES), offsets.get(1));
    }

    /** Ratis would delete the segment. */
    @Test
    void aMissingHeaderIsDamage() throws IOException {
        assertRefused(zeroed(0, SECTOR_BYTES), 0);
    }

    @Test
    void anAppliedEntryIsNeverDropped() throws IOException {
        byte[] content = zeroed(offsets.get(COMMANDS) + 600, intact.length);
        Files.write(segment, content);
        assertThatThrownBy(() -> members.get(0).log().recoverOpenSegment(COMMANDS))
                .isInstanceOf(ComponentException.class)
                .hasMessageContaining("is damaged at offset " + offsets.get(COMMANDS));
        assertThat(segment).hasBinaryContent(content);
    }
}

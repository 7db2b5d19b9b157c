package io.kvorum.state.mvcc.index;

import static io.kvorum.state.mvcc.index.IndexListing.entriesOf;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An index that was read from an image unpacks only the branches that are needed. */
class PackedBranchTest {
    private static final int BRANCHES = 10;
    private static final int KEYS = 40_000;

    private final KeyIndex written = new KeyIndex();
    private final IndexEntry before = new IndexEntry();
    private long revision;

    @BeforeEach
    void fill() {
        for (int number = 0; number < KEYS; number++) {
            written.put(key(number), ++revision, 0, before);
        }
    }

    @Test
    void keysAreCountedAndSavedAgainWithoutUnpacking() throws IOException {
        written.delete(key(5), ++revision, 0, before);
        KeyIndex read = copyOf(written);
        KeyIndex readAgain = copyOf(read);

        assertThat(readAgain.live()).isEqualTo(KEYS - 1);
        assertThat(List.of(packedIn(read), packedIn(readAgain))).containsOnly((long) BRANCHES);
        assertThat(entriesOf(readAgain)).isEqualTo(entriesOf(written));
    }

    @Test
    void aReadUnpacksOneBranchAndChangesNone() throws IOException {
        KeyIndex read = copyOf(written);

        assertThat(read.leafOf(key(5)).search(key(5))).isNotNegative();
        assertThat(packedIn(read)).isEqualTo(BRANCHES - 1);
        assertThat(read.changedShare()).isZero();
    }

    @Test
    void aCompactionUnpacksOnlyBranchesWithSomethingToRemove() throws IOException {
        written.put(key(5), ++revision, 0, before);
        written.delete(key(KEYS - 1), ++revision, 0, before);
        KeyIndex read = copyOf(written);
        IndexCompactor compactor = new IndexCompactor(++revision, Integer.MAX_VALUE, (main, sub) -> {});

        assertThat(read.compact(null, compactor)).isNull();
        assertThat(compactor.removed()).isEqualTo(3);
        assertThat(packedIn(read)).isEqualTo(BRANCHES - 2);
        assertThat(read.changedShare()).isEqualTo(2.0 / BRANCHES);
    }

    @Test
    void aBranchWithALongHistoryIsUnpackedAtTheStart() throws IOException {
        for (int i = 0; i < 400_000; i++) {
            written.put(key(5), ++revision, 0, before);
        }
        KeyIndex read = copyOf(written);

        assertThat(packedIn(read)).isEqualTo(BRANCHES - 1);
        assertThat(entriesOf(read)).isEqualTo(entriesOf(written));
    }

    @Test
    void threadsThatUnpackAtOnceShareTheLeaves() throws Exception {
        for (int round = 0; round < 20; round++) {
            KeyIndex read = copyOf(written);
            FutureTask<List<IndexLeaf>> other = new FutureTask<>(() -> someLeavesOf(read));
            new Thread(other).start();

            assertThat(someLeavesOf(read)).isEqualTo(other.get(1, TimeUnit.MINUTES));
        }
    }

    private static List<IndexLeaf> someLeavesOf(KeyIndex index) {
        return IntStream.range(0, KEYS / 1000)
                .mapToObj(i -> index.leafOf(key(1000 * i)))
                .toList();
    }

    private static long packedIn(KeyIndex index) {
        IndexBranch root = (IndexBranch) index.root();
        return IntStream.range(0, root.size())
                .filter(slot -> root.held(slot) instanceof SavedBranch saved && saved.packed() != null)
                .count();
    }

    private static KeyIndex copyOf(KeyIndex index) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        CodedOutputStream out = CodedOutputStream.newInstance(bytes);
        IndexImage.full(index).writeTo(out);
        out.flush();
        ImageReader reader = new ImageReader();
        reader.readFull(CodedInputStream.newInstance(bytes.toByteArray()));
        return reader.index();
    }

    private static byte[] key(int number) {
        return ("key/" + (1_000_000 + number)).getBytes(UTF_8);
    }
}

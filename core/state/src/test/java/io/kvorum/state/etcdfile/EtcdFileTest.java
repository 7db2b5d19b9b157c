package io.kvorum.state.etcdfile;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.state.backup.EntryCursor;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

/** The worked examples of section 8 were accepted and started by three releases of etcd. */
class EtcdFileTest {
    private static final HexFormat HEX = HexFormat.of();

    @Test
    void f30_anEmptyStoreHasThreePages() throws Exception {
        byte[] image = image(Map.of("key", Map.of(), "meta", Map.of()));
        assertThat(image).hasSize(12_288);
        assertThat(sha256(image)).isEqualTo("8c7d0fc23462dbe47f34539d7bd10d048ef6b932bc3f7135f0bca299b2d1bb92");
    }

    @Test
    void f45_longRowsRunOnIntoTheNextPagesAndABranchNamesTheLeaves() throws Exception {
        Map<String, String> rows = new TreeMap<>();
        rows.put("00000000000000025f0000000000000000", "0a026b311002180220012ab817" + "41".repeat(3_000));
        rows.put("00000000000000035f0000000000000000", "0a026b321003180320012a8827" + "42".repeat(5_000));
        rows.put("00000000000000045f0000000000000000", "0a026b331004180420012ab817" + "43".repeat(3_000));
        byte[] image = image(Map.of("key", rows, "meta", Map.of()));
        assertThat(image).hasSize(32_768);
        assertThat(sha256(image)).isEqualTo("ed3ce5fd1e6ff5acab2ca3243dccdc94a2b7e23a78c2d781affcdaf8770d6d5f");
    }

    /** Whatever the lengths of keys and values: every page is reached once, and no branch has a single child (F41, F43). */
    @Property(tries = 200)
    void f41_everyTreeIsWellFormed(
            @ForAll @IntRange(max = 3_000) int rowCount,
            @ForAll @IntRange(min = 4, max = 3_000) int keyBytes,
            @ForAll @IntRange(max = 6_000) int valueBytes) {
        int count = keyBytes + valueBytes > 1_000 ? rowCount / 30 : rowCount;
        List<Bytes> keys = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            keys.add(Bytes.wrap(ByteBuffer.allocate(keyBytes).putInt(i).array()));
        }
        byte[] image = write(List.of(new Bucket("key", () -> rows(keys, Bytes.wrap(new byte[valueBytes])))));
        ImageWalk walk = new ImageWalk(image);
        assertThat(walk.rowsOf("key")).isEqualTo(count);
        assertThat(walk.reached()).as("pages").isEqualTo(image.length / 4096 - 2);
        assertThat(keysOf(image, EtcdImage::rows)).isEqualTo(keys);
        Collections.reverse(keys);
        assertThat(keysOf(image, EtcdImage::descendingRows)).isEqualTo(keys);
    }

    /** One changed bit, or an end that is missing, is found or harmless, and never takes the reader's thread or memory. */
    @Property(tries = 500)
    void f66_aDamagedFileIsRefusedOrReadToItsEnd(
            @ForAll @IntRange(max = 10_000_000) int place,
            @ForAll @IntRange(max = 7) int bit,
            @ForAll boolean cut,
            @ForAll boolean descending) {
        List<Bytes> keys = new ArrayList<>();
        for (int i = 0; i < 400; i++) {
            keys.add(Bytes.wrap(ByteBuffer.allocate(17).putInt(i).array()));
        }
        byte[] image = write(List.of(new Bucket("key", () -> rows(keys, Bytes.utf8("value")))));
        int at = place % image.length;
        byte[] damaged = cut ? Arrays.copyOf(image, at) : image;
        if (!cut) {
            damaged[at] ^= (byte) (1 << bit);
        }
        try {
            assertThat(keysOf(damaged, descending ? EtcdImage::descendingRows : EtcdImage::rows)
                            .size())
                    .isLessThanOrEqualTo(65_535);
        } catch (InvalidImageException refused) {
            assertThat(refused.getMessage()).isNotEmpty();
        }
    }

    private static List<Bytes> keysOf(byte[] image, BiFunction<EtcdImage, String, RowCursor> walk) {
        List<Bytes> keys = new ArrayList<>();
        try (RowCursor rows = walk.apply(new EtcdImage(new HeapImage(image)), "key")) {
            while (rows.next()) {
                keys.add(rows.key());
            }
        }
        return keys;
    }

    private record HeapImage(byte[] bytes) implements ImageBytes {
        @Override
        public long size() {
            return bytes.length;
        }

        @Override
        public int read(long position, ByteBuffer target) {
            int count = (int) Math.max(0, Math.min(target.remaining(), bytes.length - position));
            target.put(bytes, (int) Math.min(position, bytes.length), count);
            return count;
        }
    }

    /** A reader of its own for what the other one does not look at. */
    private static final class ImageWalk {
        private final ByteBuffer image;
        private long reached;

        ImageWalk(byte[] bytes) {
            image = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        }

        long reached() {
            return reached;
        }

        int rowsOf(String bucket) {
            int at = Math.toIntExact(image.getLong(32)) * 4096;
            reached++;
            assertThat(image.getShort(at + 10)).isEqualTo((short) 1);
            int value = at + 16 + 16 + bucket.length();
            long root = image.getLong(value);
            return root == 0 ? 0 : rowsBelow(root, null);
        }

        private int rowsBelow(long page, byte[] firstKey) {
            int at = Math.toIntExact(page) * 4096;
            boolean leaf = image.getShort(at + 8) == 2;
            int count = image.getShort(at + 10);
            reached += 1 + image.getInt(at + 12);
            assertThat(image.getLong(at)).isEqualTo(page);
            assertThat(count).isGreaterThanOrEqualTo(leaf ? 1 : 2);
            int rows = leaf ? count : 0;
            for (int i = 0; i < count; i++) {
                int element = at + 16 + 16 * i;
                int position = image.getInt(leaf ? element + 4 : element);
                byte[] key = new byte[image.getInt(leaf ? element + 8 : element + 4)];
                image.get(element + position, key);
                if (i == 0 && firstKey != null) {
                    assertThat(key).as("F40").isEqualTo(firstKey);
                }
                if (!leaf) {
                    rows += rowsBelow(image.getLong(element + 8), key);
                }
            }
            return rows;
        }
    }

    private static byte[] image(Map<String, Map<String, String>> content) {
        List<Bucket> buckets = new ArrayList<>();
        new TreeMap<>(content).forEach((name, hexRows) -> {
            TreeMap<Bytes, Bytes> rows = new TreeMap<>();
            hexRows.forEach((key, value) -> rows.put(Bytes.wrap(HEX.parseHex(key)), Bytes.wrap(HEX.parseHex(value))));
            buckets.add(new Bucket(name, () -> new EntryCursor(rows.entrySet().iterator())));
        });
        return write(buckets);
    }

    private static byte[] write(List<Bucket> buckets) {
        ByteArrayOutputStream image = new ByteArrayOutputStream();
        try (EtcdFile file = new EtcdFile(buckets)) {
            while (file.measure(7)) {}
            for (ByteBuffer pages = file.next(); pages != null; pages = file.next()) {
                image.write(pages.array(), 0, pages.remaining());
            }
            assertThat(image.size()).isEqualTo((int) file.bytes());
        }
        return image.toByteArray();
    }

    private static RowCursor rows(List<Bytes> keys, Bytes value) {
        return new EntryCursor(keys.stream().map(key -> Map.entry(key, value)).iterator());
    }

    private static String sha256(byte[] image) throws GeneralSecurityException {
        return HEX.formatHex(MessageDigest.getInstance("SHA-256").digest(image));
    }
}

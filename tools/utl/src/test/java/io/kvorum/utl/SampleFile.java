package io.kvorum.utl;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.state.etcdfile.Bucket;
import io.kvorum.state.etcdfile.EtcdFile;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The snapshot of section 8.2 of the file format, which three releases of etcd have accepted: all ten buckets, keys a, c and d, a deleted b,
 * a lease, a user, a role and an alarm.
 */
final class SampleFile {
    private static final HexFormat HEX = HexFormat.of();

    private final Map<String, TreeMap<Bytes, Bytes>> buckets = new TreeMap<>();

    private SampleFile() {
        hex("alarm", "08021001", "");
        hex("auth", text("authEnabled"), "00");
        hex("auth", text("authRevision"), "0000000000000004");
        hex("authRoles", text("r1"), "0a027231120808021201611a0162");
        hex("authUsers", text("alice"), "0a05616c6963651a02723122020801");
        hex("cluster", text("clusterVersion"), text("3.7.0"));
        hex("key", "00000000000000025f0000000000000000", "0a01611002180220012a0131");
        hex("key", "00000000000000035f0000000000000000", "0a01621003180320012a0132");
        hex("key", "00000000000000045f0000000000000000", "0a01611002180420022a0133");
        hex("key", "00000000000000055f000000000000000074", "0a0162");
        hex("key", "00000000000000065f0000000000000000", "0a01631006180620012a017830b424");
        hex("key", "00000000000000065f0000000000000001", "0a0164100618062001");
        hex("lease", "0000000000001234", "08b42410901c");
        hex(
                "members",
                text("1a2b"),
                text("{\"id\":6699,\"peerURLs\":[\"http://10.0.0.1:2380\"],\"name\":\"k1\","
                        + "\"clientURLs\":[\"http://10.0.0.1:2379\"]}"));
        hex("members_removed", text("ff"), text("removed"));
        hex("meta", text("confState"), text("{\"voters\":[6699],\"auto_leave\":false}"));
        hex("meta", text("consistent_index"), "000000000000002a");
        hex("meta", text("finishedCompactRev"), "00000000000000035f0000000000000000");
        hex("meta", text("scheduledCompactRev"), "00000000000000035f0000000000000000");
        hex("meta", text("storageVersion"), text("3.7.0"));
        hex("meta", text("term"), "0000000000000007");
    }

    /** With the checksum at its end. */
    static byte[] bytes() {
        byte[] image = new SampleFile().image();
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(image);
            byte[] whole = java.util.Arrays.copyOf(image, image.length + digest.length);
            System.arraycopy(digest, 0, whole, image.length, digest.length);
            return whole;
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private static String text(String text) {
        return HEX.formatHex(text.getBytes(StandardCharsets.UTF_8));
    }

    private void hex(String bucket, String key, String value) {
        buckets.computeIfAbsent(bucket, first -> new TreeMap<>())
                .put(Bytes.wrap(HEX.parseHex(key)), Bytes.wrap(HEX.parseHex(value)));
    }

    private byte[] image() {
        List<Bucket> all = new ArrayList<>();
        buckets.forEach((name, rows) ->
                all.add(new Bucket(name, () -> new Rows(rows.entrySet().iterator()))));
        ByteArrayOutputStream image = new ByteArrayOutputStream();
        try (EtcdFile file = new EtcdFile(all)) {
            boolean isMeasured = false;
            while (!isMeasured) {
                isMeasured = !file.measure(100);
            }
            for (ByteBuffer pages = file.next(); pages != null; pages = file.next()) {
                byte[] piece = new byte[pages.remaining()];
                pages.get(piece);
                image.writeBytes(piece);
            }
        }
        return image.toByteArray();
    }

    private static final class Rows implements RowCursor {
        private final Iterator<Map.Entry<Bytes, Bytes>> rest;
        private Map.Entry<Bytes, Bytes> row = Map.entry(Bytes.EMPTY, Bytes.EMPTY);

        Rows(Iterator<Map.Entry<Bytes, Bytes>> rest) {
            this.rest = rest;
        }

        @Override
        public boolean next() {
            boolean more = rest.hasNext();
            row = more ? rest.next() : row;
            return more;
        }

        @Override
        public Bytes key() {
            return row.getKey();
        }

        @Override
        public Bytes value() {
            return row.getValue();
        }

        @Override
        public void close() {}
    }
}

package io.kvorum.storage.mapdb;

import io.kvorum.spi.storage.StorageImage;
import io.kvorum.spi.storage.StorageSnapshot;
import io.kvorum.storage.mapdb.page.Page;
import io.kvorum.storage.mapdb.value.RecordVerifier;
import io.kvorum.storage.mapdb.value.ValueFile;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * A snapshot as the pages of its trees and the content of its value files, which the receiver stores unchanged. Pages that were never
 * written are left out. The records of value files have their own checksums. Numbers are big-endian.
 *
 * <pre>
 * image := {@link FileManifest} · page* · end · value file*
 * page  := checksum (4) · number (8) · content (4096)
 * end   := a page with the number -1
 * </pre>
 */
final class FileImage implements StorageImage {
    static final int PAGE_BYTES = Integer.BYTES + Long.BYTES + Page.SIZE;
    static final long END = -1;

    private final MapDbSnapshot snapshot;
    private final FileManifest manifest;
    private final TreeMap<Long, Section> sections = new TreeMap<>();
    private final ByteBuffer page = ByteBuffer.allocate(PAGE_BYTES);
    private long length;

    private interface Section {
        /** Reads at least one byte, and none beyond the section's end. */
        void read(long offset, ByteBuffer target);
    }

    FileImage(MapDbSnapshot snapshot, FileManifest manifest) {
        this.snapshot = snapshot;
        this.manifest = manifest;
    }

    @Override
    public StorageSnapshot rows() {
        return snapshot;
    }

    @Override
    public OptionalLong measure() {
        if (sections.isEmpty()) {
            ByteBuffer encoded = manifest.encode();
            add(encoded.limit(), (offset, target) -> copy(encoded, (int) offset, target));
            addWrittenPages();
            addPages(END, 1);
            for (ValueFile file : manifest.valueFiles()) {
                RecordVerifier verifier = new RecordVerifier(file);
                add(file.bytes(), (offset, target) -> snapshot.values().copy(file, offset, target, verifier));
            }
        }
        return OptionalLong.of(length);
    }

    private void addWrittenPages() {
        long pages = manifest.dataBytes() >>> Page.SHIFT;
        long first = 0;
        for (long number = 0; number <= pages; number++) {
            if (number == pages || snapshot.pin().isUnwritten(number)) {
                addPages(first, number - first);
                first = number + 1;
            }
        }
    }

    private void addPages(long first, long count) {
        long start = length;
        add(count * PAGE_BYTES, (offset, target) -> {
            long index = offset / PAGE_BYTES;
            encodePage(first + index, start + index * PAGE_BYTES);
            copy(page, (int) (offset % PAGE_BYTES), target);
        });
    }

    private void add(long bytes, Section section) {
        if (bytes > 0) {
            sections.put(length, section);
            length += bytes;
        }
    }

    private void encodePage(long number, long position) {
        page.position(Integer.BYTES).putLong(number);
        if (number == END) {
            page.put(new byte[Page.SIZE]);
        } else {
            snapshot.pin().copy(number, page);
        }
        page.putInt(0, MapDbImages.checksum(position, 0, page.position(Integer.BYTES)));
    }

    private static void copy(ByteBuffer source, int offset, ByteBuffer target) {
        target.put(source.slice(offset, Math.min(target.remaining(), source.limit() - offset)));
    }

    @Override
    public void read(long position, ByteBuffer target) {
        Objects.checkFromIndexSize(position, target.remaining(), length);
        long origin = position - target.position();
        while (target.hasRemaining()) {
            long next = origin + target.position();
            Map.Entry<Long, Section> section = sections.floorEntry(next);
            section.getValue().read(next - section.getKey(), target);
        }
    }

    @Override
    public void close() {
        snapshot.close();
    }
}

package io.kvorum.storage.mapdb.page;

import io.kvorum.spi.storage.StorageException;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;

/**
 * Holds the state of the store at one moment while the writer goes on.
 *
 * <p>Pages of that moment that are still in memory are found there. Before the flush lane writes over a page of the data
 * file that belongs to the moment, it copies the old page to a side file; pages that are new since then, and so most of
 * what a growing store writes, cost nothing. Neither memory nor the journal is bound by the age of a pin, and the side
 * file is at most as large as the store was. A pin whose side file would exceed its bound, or cannot be written, breaks:
 * its readers are told, the store lives on.
 */
public final class Pin {
    private static final int CHUNK_SHIFT = 10;
    private static final int ABSENT = 0;
    private static final VarHandle CHUNKS = MethodHandles.arrayElementVarHandle(long[][].class);
    private static final VarHandle PLACES = MethodHandles.arrayElementVarHandle(long[].class);

    private final PageStore store;
    private final long epoch;
    private final long length;
    private final long bytesMax;

    /** For each page that was kept its checksum, and its place in the side file counted from 1. */
    private final long[][] places;

    /** Set before the first place is published. */
    private PageFile side;

    private int sidePages;
    private volatile boolean closed;
    private volatile Exception broken;
    private volatile long sideBytes;

    Pin(PageStore store, long epoch, long length, long bytesMax) {
        this.store = store;
        this.epoch = epoch;
        this.length = length;
        this.bytesMax = bytesMax;
        this.places = new long[(int) (length >>> Page.SHIFT + CHUNK_SHIFT) + 1][];
    }

    long length() {
        return length;
    }

    /** Bytes held beside the store. Any thread. */
    long pinnedBytes() {
        return sideBytes;
    }

    /** The flush lane's, before it writes {@code newer} to the data file. */
    synchronized void preserve(Page newer) {
        if (closed || broken != null || newer.epoch <= epoch || newer.number >= length >>> Page.SHIFT) {
            return;
        }
        long[] chunk = places[(int) (newer.number >>> CHUNK_SHIFT)];
        if (chunk != null && chunk[inChunk(newer.number)] != ABSENT) {
            return;
        }
        try {
            if ((sidePages + 1L) * Page.SIZE > bytesMax) {
                throw new IOException("the snapshot needed more than " + bytesMax + " bytes for overwritten pages");
            }
            Page older = newer.notAfter(epoch);
            keep(newer.number, older == null ? inFile(newer.number) : older.bytes);
        } catch (IOException | RuntimeException failed) {
            broken = failed;
        }
    }

    /** Nobody else writes to the data file: what is not sound there is damaged. */
    private byte[] inFile(long number) {
        byte[] page = store.reader().inFile(number);
        if (page == null) {
            throw store.reader().damaged(number);
        }
        return page;
    }

    private void keep(long number, byte[] bytes) throws IOException {
        if (side == null) {
            side = store.openSideFile();
        }
        side.ensureLength((sidePages + 1L) * Page.SIZE);
        side.write(ByteBuffer.wrap(bytes), sidePages);
        sidePages++;
        sideBytes = (long) sidePages * Page.SIZE;
        int chunk = (int) (number >>> CHUNK_SHIFT);
        if (places[chunk] == null) {
            CHUNKS.setRelease(places, chunk, new long[1 << CHUNK_SHIFT]);
        }
        PLACES.setRelease(places[chunk], inChunk(number), (long) PageChecksum.of(bytes) << Integer.SIZE | sidePages);
    }

    /** The page as it was at the moment; to be read only. Any thread; check {@link #requireWhole} afterwards. */
    byte[] page(long number) {
        Page head = store.table().head(number);
        Page inMemory = head == null ? null : head.notAfter(epoch);
        if (inMemory != null) {
            return inMemory.bytes;
        }
        byte[] kept = kept(number);
        if (kept != null) {
            return kept;
        }
        byte[] present = store.reader().inFile(number);
        // What was copied is torn or too young if the flush lane came by, but then it kept the old page before.
        kept = kept(number);
        if (kept != null) {
            return kept;
        }
        if (present == null) {
            requireWhole();
            throw store.reader().damaged(number);
        }
        return present;
    }

    /** Copies a verified page as it was when it was pinned. Any thread. */
    public void copy(long number, ByteBuffer target) {
        target.put(page(number));
        requireWhole();
    }

    /** Whether a page has never been written, and so was all zeros when it was pinned. Any thread. */
    public boolean isUnwritten(long number) {
        // In this order: a commit sets the checksum before it drops the page from memory.
        return store.table().head(number) == null
                && PageTable.checksum(store.table().seal(number)) == PageChecksum.NEVER_WRITTEN;
    }

    private byte[] kept(long number) {
        long[] chunk = (long[]) CHUNKS.getAcquire(places, (int) (number >>> CHUNK_SHIFT));
        long place = chunk == null ? ABSENT : (long) PLACES.getAcquire(chunk, inChunk(number));
        if (place == ABSENT) {
            return null;
        }
        byte[] page = side.copyPage((int) place - 1, new byte[Page.SIZE]);
        if (page == null || !PageChecksum.isOf(page, (int) (place >>> Integer.SIZE))) {
            broken = new IOException("its copy of an overwritten page is damaged");
            requireWhole();
        }
        return page;
    }

    private static int inChunk(long number) {
        return (int) number & (1 << CHUNK_SHIFT) - 1;
    }

    /** To be asked after reading: what was read counts only if the pin still held by then. */
    public void requireWhole() {
        if (closed) {
            throw new StorageException("the snapshot is closed", null);
        }
        if (broken != null) {
            throw new StorageException("the snapshot is no longer valid: " + broken.getMessage(), broken);
        }
    }

    /** Lets the state go. Any thread; may be repeated. */
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        sideBytes = 0;
        if (side != null) {
            store.closeSideFile(side);
        }
        store.remove(this);
    }
}

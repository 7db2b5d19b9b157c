package io.kvorum.storage.mapdb.page;

import io.kvorum.spi.storage.StorageCorruptionException;
import java.lang.invoke.VarHandle;
import java.util.function.Consumer;

/**
 * Reads pages from the data file. Each is copied first and the copy is compared with its checksum: whatever happens to
 * the file before or afterwards, nobody sees a page that was not written so (STO-8). Any thread.
 */
public final class PageReader {
    private final PageTable table;
    private final PageFile data;
    private final String name;
    private final PageCache cache;
    private final Consumer<StorageCorruptionException> onDamage;

    /**
     * @param name how to call the data file in messages
     * @param onDamage told of damage before the reader is
     */
    PageReader(
            PageTable table,
            PageFile data,
            String name,
            PageCache cache,
            Consumer<StorageCorruptionException> onDamage) {
        this.table = table;
        this.data = data;
        this.name = name;
        this.cache = cache;
        this.onDamage = onDamage;
    }

    /**
     * The newest version of a page, from memory or from the file; to be read only.
     *
     * @throws StorageCorruptionException if the file does not have what was written
     */
    byte[] newest(long number) {
        while (true) {
            byte[] page = inMemory(number);
            if (page != null) {
                return page;
            }
            long seal = table.seal(number);
            page = copy(number, seal, new byte[Page.SIZE]);
            if (page != null) {
                cache.offer(number, seal, page);
                return page;
            }
            requireWrittenOver(number, seal);
        }
    }

    /**
     * The same as bytes of the caller's own. For the writer, beside whom no version comes up: what is not in memory is not being
     * written either. It needs no place in the cache, as it has the page in memory from now on.
     */
    byte[] newestToChange(long number) {
        byte[] page = inMemory(number);
        if (page == null) {
            page = inFile(number);
            if (page == null) {
                throw damaged(number);
            }
            if (page != PagedVolume.ZERO_PAGE) {
                return page;
            }
        }
        return page.clone();
    }

    private byte[] inMemory(long number) {
        Page head = table.head(number);
        return head != null ? head.bytes : cache.get(number, table.seal(number));
    }

    /** The flush lane's, when a page is in the file and its seal in the table, and before its version is dropped. */
    void written(Page page) {
        cache.renew(page.number, table.seal(page.number), page.bytes);
    }

    /** The page as the file has it, to be read only; null if it is damaged, or is being written over. */
    byte[] inFile(long number) {
        return copy(number, table.seal(number), new byte[Page.SIZE]);
    }

    /** Compares the file's pages from {@code first} to before {@code end} with their checksums, even if they are in memory. */
    public void check(long first, long end) {
        byte[] buffer = new byte[Page.SIZE];
        for (long number = first; number < end; number++) {
            long seal = table.seal(number);
            if (copy(number, seal, buffer) == null) {
                requireWrittenOver(number, seal);
            }
        }
    }

    private byte[] copy(long number, long seal, byte[] buffer) {
        byte[] copy = data.isUnwritten(number) ? PagedVolume.ZERO_PAGE : data.copyPage(number, buffer);
        // What is asked of the table afterwards must not be older than the copy
        VarHandle.acquireFence();
        return copy != null && PageChecksum.isOf(copy, PageTable.checksum(seal)) ? copy : null;
    }

    /** A version stays in memory until it is in the file and its seal in the table: one of the two tells of a write. */
    private void requireWrittenOver(long number, long seal) {
        if (table.head(number) == null && table.seal(number) == seal) {
            throw damaged(number);
        }
    }

    /** Tells of a page that is not what was written. */
    StorageCorruptionException damaged(long number) {
        StorageCorruptionException damage = new StorageCorruptionException(
                "file " + name + " is damaged at position " + (number << Page.SHIFT) + ": page " + number
                        + " does not match its checksum",
                null);
        onDamage.accept(damage);
        return damage;
    }
}

package io.kvorum.state.mvcc;

import com.google.protobuf.ByteString;
import io.kvorum.api.answer.Rows;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.kvorumpb.PrefixSpace;
import io.kvorum.api.kvorumpb.SpacePosition;
import io.kvorum.api.kvorumpb.SpaceRequest;
import io.kvorum.api.kvorumpb.SpaceResponse;
import io.kvorum.state.heap.HeapFraction;
import io.kvorum.state.mvcc.index.FoundRevision;
import io.kvorum.state.mvcc.index.IndexLeaf;
import io.kvorum.state.mvcc.key.KeyInterval;
import io.kvorum.state.mvcc.key.KeyLevels;
import io.kvorum.state.mvcc.row.AscendingRows;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Sums one page of stored versions by prefix. The index selects the versions in key order, and their rows are then read in the storage's
 * order, which is several times faster in a large page. Each page reads the newest revision, so a compaction between pages does no harm.
 */
public final class SpaceScan {
    private static final int RESPONSE_BYTES = 1 << 20;

    /** Each prefix counts with at least this size, so a page has fewer than 1,024 of them. */
    private static final int PREFIX_BYTES = 1_024;

    /** Keys with random IDs have groups of their own, which must not shorten the pages as much. */
    private static final int GROUP_BYTES = 64;

    /** The heap of a selected version, including its share of the list and of the sort. */
    private static final int VERSION_BYTES = 44;

    private static final int VERSIONS_MIN = 2_048;
    private static final int VERSIONS_MAX = 1 << 19;

    /** Other scans wait for a page, so it reads no more rows than this. */
    private static final long ROW_BYTES_MAX = 512L << 20;

    private final MvccStore store;
    private final SpaceRequest request;
    private final int versionsMax;
    private final long revision;
    private final FoundRevision found = new FoundRevision();
    private final Map<ByteString, PrefixSpace.Builder> prefixes = new LinkedHashMap<>();
    private final Map<ByteString, PrefixSpace.Builder> groups = new LinkedHashMap<>();
    private final List<Version> versions = new ArrayList<>();
    private final SpaceResponse.Builder page = SpaceResponse.newBuilder();
    private List<PrefixSpace.Builder> previousSums = List.of();
    private long responseBytes;

    /** @param sums those of its key's prefixes and groups */
    private record Version(long main, int sub, boolean isLive, List<PrefixSpace.Builder> sums) {}

    private SpaceScan(MvccStore store, SpaceRequest request, int versionsMax) {
        this.store = store;
        this.request = request;
        this.versionsMax = versionsMax;
        this.revision = store.publishedRevision();
    }

    /**
     * Blocks for the disk, and throws COMPACTED if a compaction or a snapshot overtakes it. Any thread but the apply lane's.
     *
     * @param heapBytes the member's
     * @param storedBytes the size of the storage, from which the size of a row is estimated
     */
    public static SpaceResponse page(
            MvccStore store, SpaceRequest request, KeyInterval unread, long heapBytes, long storedBytes) {
        long rowBytes = 1 + storedBytes / Math.max(1, store.index().live());
        long versions = Math.min(HeapFraction.SPACE_SCAN.of(heapBytes) / VERSION_BYTES, ROW_BYTES_MAX / 2 / rowBytes);
        return page(
                store,
                request,
                unread,
                new Limits((int) Math.max(VERSIONS_MIN, Math.min(VERSIONS_MAX, versions)), ROW_BYTES_MAX));
    }

    record Limits(int versions, long rowBytes) {}

    static SpaceResponse page(MvccStore store, SpaceRequest request, KeyInterval unread, Limits limits) {
        int versionsMax = limits.versions();
        while (true) {
            long since = store.epoch().await();
            SpaceScan scan = new SpaceScan(store, request, versionsMax);
            try {
                int read = store.readable(scan.revision, since, () -> {
                    store.index().ascend(unread.from(), unread.to(), scan::visit);
                    return scan.readRows(limits.rowBytes());
                });
                if (read == scan.versions.size()) {
                    return scan.response();
                }
                // A page can only end in key order, so one whose rows were larger than estimated starts again.
                versionsMax = Math.max(1, read / 2);
            } catch (KvorumException overtaken) {
                if (versionsMax <= VERSIONS_MIN) {
                    throw overtaken;
                }
                // A shorter page fits between two compactions.
                versionsMax = Math.max(VERSIONS_MIN, scan.versions.size() / 4);
            }
        }
    }

    private boolean visit(IndexLeaf leaf, byte[] order, int from, int to) {
        for (int i = from; i < to && !page.hasNext(); i++) {
            visitKey(leaf, order[i]);
        }
        return !page.hasNext();
    }

    private void visitKey(IndexLeaf leaf, int slot) {
        ByteString key = leaf.keyBytes(slot);
        SpacePosition start = request.getStart();
        boolean isNewest = start.getRevision() <= 0 || !key.equals(start.getKey());
        long main = isNewest ? revision : start.getRevision();
        int sub = isNewest ? IndexLeaf.ALL_CHANGES : start.getSubRevision();
        if (responseBytes < RESPONSE_BYTES) {
            List<PrefixSpace.Builder> sums = sumsOf(key);
            while (versions.size() < versionsMax) {
                boolean isPut = leaf.find(slot, main, sub, found);
                if (found.main > main || (found.main == main && found.sub >= sub)) {
                    return;
                }
                main = found.main;
                sub = found.sub;
                versions.add(new Version(main, sub, isNewest && isPut, sums));
                isNewest = false;
            }
        }
        page.getNextBuilder().setKey(key).setRevision(isNewest ? 0 : main).setSubRevision(sub);
    }

    /** Neighbouring keys mostly have the same sums, and then share the list. */
    private List<PrefixSpace.Builder> sumsOf(ByteString key) {
        List<PrefixSpace.Builder> sums = new ArrayList<>();
        for (ByteString prefix : KeyLevels.of(key, request.getPrefix().size(), request.getDepth())) {
            sums.add(sumOf(prefixes, PREFIX_BYTES, prefix));
        }
        for (ByteString group : KeyLevels.groups(key, request.getPrefix().size(), request.getDepth())) {
            sums.add(sumOf(groups, GROUP_BYTES, group));
        }
        if (!sums.equals(previousSums)) {
            previousSums = sums;
        }
        return previousSums;
    }

    private PrefixSpace.Builder sumOf(Map<ByteString, PrefixSpace.Builder> table, int entryBytes, ByteString prefix) {
        PrefixSpace.Builder sum = table.get(prefix);
        if (sum == null) {
            // A copy, because a substring keeps its whole key in the heap.
            sum = PrefixSpace.newBuilder().setPrefix(ByteString.copyFrom(prefix.asReadOnlyByteBuffer()));
            table.put(sum.getPrefix(), sum);
            responseBytes += entryBytes + prefix.size();
        }
        return sum;
    }

    /** Returns the number of versions that it has read before it reached the limit. */
    private int readRows(long bytesMax) {
        versions.sort((one, other) ->
                one.main == other.main ? Integer.compare(one.sub, other.sub) : Long.compare(one.main, other.main));
        long bytes = 0;
        int read = 0;
        try (AscendingRows rows = store.rowReader().ascending()) {
            while (read < versions.size() && bytes < bytesMax) {
                Version version = versions.get(read++);
                // A running compaction removes a row before the index forgets it.
                ByteString row = rows.get(version.main(), version.sub());
                if (row != null) {
                    bytes += row.size();
                    add(version, Rows.key(row).size() + Rows.value(row).size());
                }
            }
        }
        return read;
    }

    private static void add(Version version, int bytes) {
        for (PrefixSpace.Builder sum : version.sums()) {
            if (version.isLive()) {
                sum.setKeys(sum.getKeys() + 1).setLiveBytes(sum.getLiveBytes() + bytes);
            } else {
                sum.setHistoryVersions(sum.getHistoryVersions() + 1).setHistoryBytes(sum.getHistoryBytes() + bytes);
            }
        }
    }

    private SpaceResponse response() {
        prefixes.values().stream().filter(SpaceScan::hasRows).forEach(page::addPrefixes);
        groups.values().stream().filter(SpaceScan::hasRows).forEach(page::addGroups);
        return page.build();
    }

    private static boolean hasRows(PrefixSpace.Builder sum) {
        return sum.getKeys() + sum.getHistoryVersions() > 0;
    }
}

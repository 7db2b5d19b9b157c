package io.kvorum.state.mvcc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.kvorum.api.kvorumpb.PrefixSpace;
import io.kvorum.api.kvorumpb.SpaceRequest;
import io.kvorum.api.kvorumpb.SpaceResponse;
import io.kvorum.state.mvcc.key.KeyInterval;
import io.kvorum.state.mvcc.key.KeyLevels;
import io.kvorum.state.mvcc.row.RevisionBytes;
import io.kvorum.state.schema.EngineRows;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class SpaceScanTest {
    private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

    private final StoreFixture fixture = new StoreFixture(0);

    @ParameterizedTest
    @ValueSource(ints = {3, 300, 3_000})
    void thePagesAddUpToWhatWasWritten(int keys) {
        Random random = new Random(keys);
        Map<String, Integer> live = new HashMap<>();
        long versions = 0;
        long bytes = 0;
        for (int i = 0; i < 8_000; i++) {
            String key = "/a/" + random.nextInt(keys) + "/k";
            String value = "v".repeat(random.nextInt(50));
            if (random.nextInt(4) == 0 && live.remove(key) != null) {
                fixture.delete(key);
                bytes += key.length();
            } else {
                fixture.put(key, value);
                live.put(key, key.length() + value.length());
                bytes += key.length() + value.length();
            }
            versions++;
        }
        long liveBytes = live.values().stream().mapToLong(size -> size).sum();

        List<SpaceResponse> pages = pages(() -> {});

        assertThat(pages).hasSizeGreaterThan(3);
        assertThat(totals(pages, "/a/"))
                .containsExactly((long) live.size(), liveBytes, versions - live.size(), bytes - liveBytes)
                .isEqualTo(totals(pages, ""));
        fixture.restart();
        assertThat(totals(pages(() -> {}), "")).isEqualTo(totals(pages, ""));

        fixture.put("/z", "");
        fixture.compactFully(fixture.store().publishedRevision());
        assertThat(totals(pages(() -> {}), "/a/")).containsExactly((long) live.size(), liveBytes, 0L, 0L);
    }

    @Test
    void everyKeyIsCountedOnceDespiteWritesAndCompactionsBetweenPages() {
        for (int i = 0; i < 3_000; i++) {
            fixture.put("/a/" + i, "old");
            fixture.put("/a/0", "hot");
        }

        List<SpaceResponse> pages = pages(() -> {
            for (int i = 0; i < 3_000; i++) {
                fixture.put("/a/" + i, "new");
            }
            fixture.compactFully(fixture.store().publishedRevision());
        });

        assertThat(pages.get(0).getNext().getRevision()).isPositive();
        assertThat(totals(pages, "/a/").get(0)).isEqualTo(3_000);
    }

    /** The prefix has every n-th row, and a running compaction has removed a tenth of all rows. */
    @ParameterizedTest
    @ValueSource(ints = {1, 3, 20})
    void scatteredRowsAreSummedInOnePageWithoutReadingManyOthers(int spacing) {
        int keys = 2_500;
        for (int i = 0; i < keys * spacing; i++) {
            fixture.put((i % spacing == 0 ? "/a/" : "/b/") + (1_000_000 + i * 7_919 % (keys * spacing)), "v");
        }
        fixture.storage()
                .rows(EngineRows.KEYS)
                .keySet()
                .removeIf(row -> (RevisionBytes.main(row) - 2) / spacing % 10 == 0);
        long readBefore = fixture.storage().rowsRead();
        ByteString prefix = ByteString.copyFromUtf8("/a/");

        SpaceResponse page = SpaceScan.page(
                fixture.store(),
                SpaceRequest.newBuilder().setPrefix(prefix).build(),
                KeyInterval.of(prefix, ByteString.copyFromUtf8("/a0")),
                256 << 20,
                1 << 20);

        assertThat(page.hasNext()).isFalse();
        assertThat(totals(List.of(page), "/a/")).containsExactly(2_250L, 2_250L * 11, 0L, 0L);
        assertThat(fixture.storage().rowsRead() - readBefore).isLessThan(3L * keys);
    }

    @Test
    void aPageIsBoundedByTheSizeOfValues() {
        for (int i = 0; i < 10; i++) {
            fixture.put("/a/k", "v".repeat(600_000));
        }
        List<SpaceResponse> pages = pages(() -> {});

        assertThat(pages).allMatch(page -> totals(List.of(page), "").get(2) <= 2);
        assertThat(totals(pages, "")).containsExactly(1L, 600_004L, 9L, 9 * 600_004L);
    }

    @ParameterizedTest
    @CsvSource({"/a/b/c, 0, 9, |/a/|/a/b/", "a/b/, 0, 1, |a/", "/a/b/c, 2, 1, /a|/a/b/", "a///b/, 0, 9, |a/|a///|a///b/"
    })
    void aLevelIsNeverEmpty(String key, int start, int depth, String prefixes) {
        assertThat(KeyLevels.of(ByteString.copyFromUtf8(key), start, depth))
                .extracting(ByteString::toStringUtf8)
                .containsExactly(prefixes.split("\\|"));
    }

    private List<SpaceResponse> pages(Runnable between) {
        List<SpaceResponse> pages = new ArrayList<>();
        SpaceRequest.Builder request = SpaceRequest.newBuilder().setDepth(2);
        while (true) {
            KeyInterval unread =
                    KeyInterval.of(request.hasStart() ? request.getStart().getKey() : ZERO, ZERO);
            SpaceResponse page =
                    SpaceScan.page(fixture.store(), request.build(), unread, new SpaceScan.Limits(2_048, 1 << 20));
            assertThat(page.getPrefixesCount()).isLessThan(1_024);
            pages.add(page);
            if (!page.hasNext()) {
                return pages;
            }
            request.setStart(page.getNext());
            between.run();
        }
    }

    private static List<Long> totals(List<SpaceResponse> pages, String prefix) {
        List<ToLongFunction<PrefixSpace>> columns = List.of(
                PrefixSpace::getKeys,
                PrefixSpace::getLiveBytes,
                PrefixSpace::getHistoryVersions,
                PrefixSpace::getHistoryBytes);
        return columns.stream()
                .map(column -> pages.stream()
                        .flatMap(page -> page.getPrefixesList().stream())
                        .filter(sum -> sum.getPrefix().toStringUtf8().equals(prefix))
                        .mapToLong(column)
                        .sum())
                .toList();
    }
}

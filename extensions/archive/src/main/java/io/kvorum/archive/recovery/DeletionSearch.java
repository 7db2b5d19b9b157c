package io.kvorum.archive.recovery;

import io.kvorum.archive.catalogue.Catalogue;
import io.kvorum.archive.catalogue.Gap;
import io.kvorum.archive.catalogue.History;
import io.kvorum.archive.catalogue.Period;
import io.kvorum.archive.format.Inventory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The latest deletions of some keys. The search goes backwards from base snapshot to base snapshot, because deletions are usually recent.
 *
 * @param timeline where the deletions were found; empty if there are none
 * @param shortfall the newest part of the archive that the search had to skip, and that may hide a later deletion
 */
public record DeletionSearch(Optional<Inventory> timeline, Optional<String> shortfall) {
    /** Replays one span for the search. */
    public interface Probe {
        /** Returns whether the span contains a deletion. */
        boolean hasDeletion(Period.Span span) throws IOException;
    }

    /**
     * Searches the current history, until a span has a deletion.
     *
     * @param includeReplaced whether to continue in the histories that the current one has replaced
     * @throws io.kvorum.archive.format.ArchiveException if it is ambiguous which history is current
     */
    public static DeletionSearch run(Catalogue catalogue, boolean includeReplaced, Probe probe) throws IOException {
        Selection latest = Selection.of(catalogue, Target.LATEST);
        History first = catalogue.historyOf(latest.timeline().timeline()).orElseThrow();
        List<History> histories = new ArrayList<>(List.of(first));
        if (includeReplaced) {
            histories.addAll(reversed(
                    catalogue.histories().subList(0, catalogue.histories().indexOf(first))));
        }
        Optional<String> shortfall = latest.shortfall();
        for (History history : histories) {
            for (Period period : reversed(history.periods())) {
                if (shortfall.isEmpty()) {
                    shortfall = history.gapAfter(period).filter(Gap::losesData).map(Gap::describe);
                }
                for (Period.Span span : reversed(period.spans())) {
                    if (probe.hasDeletion(span)) {
                        return new DeletionSearch(Optional.of(period.timeline()), shortfall);
                    }
                }
            }
            if (!history.hasBeginning()) {
                break; // The missing start of this history may contain a later deletion than any older history.
            }
        }
        return new DeletionSearch(Optional.empty(), shortfall);
    }

    private static <T> List<T> reversed(List<T> list) {
        List<T> copy = new ArrayList<>(list);
        Collections.reverse(copy);
        return copy;
    }
}

package io.kvorum.utl.archive;

import io.kvorum.archive.format.ArchiveObject;
import io.kvorum.archive.format.Inventory;
import io.kvorum.spi.export.ExportPosition;
import io.kvorum.utl.command.Work;
import io.kvorum.utl.inspect.Lines;
import java.time.Instant;
import java.util.List;

/** {@code archive list}. It reads only the objects' names, so it needs no key. */
final class ArchiveList {
    private ArchiveList() {}

    static void run(OpenArchive archive) {
        Lines lines = new Lines(
                archive.line().text(Work.FORMAT.name()), archive.invocation().out());
        for (Inventory timeline : archive.selected()) {
            lines.begin("timeline")
                    .text("id", timeline.timeline().id())
                    .id("cluster", timeline.timeline().clusterId())
                    .number("baseSnapshots", timeline.bases().size())
                    .number("segments", timeline.segments().size())
                    .number("bytes", timeline.bytes())
                    .end();
            printPeriods(timeline, lines);
        }
    }

    /** A timeline has several periods only if segments are missing. */
    private static void printPeriods(Inventory timeline, Lines lines) {
        long covered = -1;
        for (ArchiveObject base : timeline.bases()) {
            if (base.last() > covered) {
                List<ArchiveObject> chain = Inventory.chain(timeline.segments(), base.last());
                ExportPosition end = (chain.isEmpty() ? base : chain.get(chain.size() - 1)).position();
                lines.begin("recoverable")
                        .number("fromRevision", base.position().revision())
                        .text("fromTime", time(timeline, base.position()))
                        .number("toRevision", end.revision())
                        .text("toTime", time(timeline, end))
                        .end();
                covered = end.index();
            }
        }
    }

    private static String time(Inventory timeline, ExportPosition position) {
        return Instant.ofEpochMilli(Math.max(timeline.startMilliseconds(), position.wallMilliseconds()))
                .toString();
    }
}

package io.kvorum.archive.recovery;

import io.kvorum.archive.format.ArchiveException;
import io.kvorum.archive.format.Inventory;
import io.kvorum.spi.export.ExportPosition;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;

/** Where a recovery stops: at the last position whose index, revision or time does not exceed the limit. */
public record Target(Unit unit, long limit) {
    /** The end of the latest timeline. */
    public static final Target LATEST = index(Long.MAX_VALUE);

    /** What the limit applies to. */
    public enum Unit {
        INDEX,
        REVISION,
        MILLISECONDS
    }

    public static Target index(long index) {
        return new Target(Unit.INDEX, index);
    }

    public static Target revision(long revision) {
        return new Target(Unit.REVISION, revision);
    }

    public static Target time(Instant time) {
        return new Target(Unit.MILLISECONDS, time.toEpochMilli());
    }

    public boolean includes(ExportPosition position) {
        return value(position) <= limit;
    }

    /** Whether stopping at this position meets the target, even if later entries are unreadable. */
    boolean isMetBy(ExportPosition position) {
        return value(position) >= limit;
    }

    private long value(ExportPosition position) {
        return switch (unit) {
            case INDEX -> position.index();
            case REVISION -> position.revision();
            case MILLISECONDS -> position.wallMilliseconds();
        };
    }

    /**
     * Selects the timeline that contains this target. A time after the end of a timeline selects that timeline, because an idle cluster
     * writes nothing.
     *
     * @throws ArchiveException if there is none, or timelines with different histories contain it
     */
    public Inventory select(List<Inventory> timelines) throws ArchiveException {
        List<Inventory> recoverable =
                timelines.stream().filter(Inventory::isRecoverable).toList();
        if (recoverable.isEmpty()) {
            throw new ArchiveException("the archive contains no base snapshot; check its URL");
        }
        List<Inventory> started =
                recoverable.stream().filter(this::startsBefore).toList();
        List<Inventory> containing = started.stream().filter(this::endsAfter).toList();
        if (containing.size() > 1) {
            throw new ArchiveException(
                    this + " is in several timelines; select one with --timeline:" + ranges(containing));
        }
        return Inventory.latest(containing.isEmpty() && unit != Unit.REVISION ? started : containing)
                .orElseThrow(
                        () -> new ArchiveException(this + " is not in the archive, which has:" + ranges(recoverable)));
    }

    private boolean startsBefore(Inventory timeline) {
        return unit == Unit.MILLISECONDS ? timeline.startMilliseconds() <= limit : includes(timeline.start());
    }

    private boolean endsAfter(Inventory timeline) {
        return isMetBy(timeline.newest());
    }

    private static String ranges(List<Inventory> timelines) {
        return timelines.stream()
                .map(each -> "\n  timeline " + each.timeline().id() + ": revision "
                        + each.start().revision() + " at " + Instant.ofEpochMilli(each.startMilliseconds()) + " to "
                        + describe(each.newest()))
                .collect(Collectors.joining());
    }

    /** A position in the terms of the flags {@code --revision} and {@code --at}. */
    public static String describe(ExportPosition position) {
        return "revision " + position.revision() + " at " + Instant.ofEpochMilli(position.wallMilliseconds());
    }

    @Override
    public String toString() {
        return switch (unit) {
            case INDEX -> "entry " + limit;
            case REVISION -> "revision " + limit;
            case MILLISECONDS -> Instant.ofEpochMilli(limit).toString();
        };
    }
}

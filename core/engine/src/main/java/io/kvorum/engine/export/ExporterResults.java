package io.kvorum.engine.export;

import io.kvorum.spi.ComponentException;
import io.kvorum.spi.export.ExportPosition;
import io.kvorum.spi.export.Exporter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Checks what an exporter returns before the apply lane uses it, because an exception on that lane stops the member. */
final class ExporterResults {
    /** Long enough to mean "only full batches", and short enough for a timer's nanoseconds. */
    private static final Duration BATCH_INTERVAL_MAX = Duration.ofDays(3650);

    private ExporterResults() {}

    /** Reads the batch interval, at startup. */
    static Duration batchInterval(String name, Exporter exporter) {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(exporter.getClass().getClassLoader());
        Duration interval;
        try {
            interval = exporter.batchInterval();
        } finally {
            thread.setContextClassLoader(before);
        }
        if (interval == null) {
            throw new ComponentException("the exporter \"" + name + "\" returned null from batchInterval(); fix its"
                    + " plug-in to return a duration, such as Duration.ZERO");
        }
        if (interval.isNegative()) {
            return Duration.ZERO;
        }
        return interval.compareTo(BATCH_INTERVAL_MAX) > 0 ? BATCH_INTERVAL_MAX : interval;
    }

    /** Copies the result of {@link Exporter#start}, on the exporter's lane, where an exception fails only the session. */
    static List<ExportPosition> positions(@Nullable List<?> returned) {
        if (returned == null) {
            throw new IllegalStateException("start() returned null; return an empty list if there is no position");
        }
        List<ExportPosition> positions = new ArrayList<>();
        for (Object element : returned) {
            if (!(element instanceof ExportPosition position)) {
                throw new IllegalStateException("start() returned a list with an element that is not a position: "
                        + (element == null ? null : element.getClass().getName()));
            }
            positions.add(position);
        }
        return List.copyOf(positions);
    }
}

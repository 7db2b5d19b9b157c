package io.kvorum.benchmarks.recorder;

import io.kvorum.benchmarks.recording.Completeness;
import io.kvorum.benchmarks.recording.Entry;
import io.kvorum.benchmarks.recording.RecordingWriter;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Queue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Passes entries to a thread that writes them, so that no call waits for the disk. If the queue overflows or a write fails, the
 * recording ends there and is marked as incomplete, and later entries are discarded. Thread-safe.
 */
final class EntryQueue {
    /** An estimate of the heap that an entry takes beyond its message. */
    private static final int ENTRY_BYTES = 128;

    private record Queued(Entry entry, long bytes) {}

    private final RecordingWriter writer;
    private final long limitBytes;
    private final Consumer<String> warnings;
    private final long startNanos = System.nanoTime();
    private final Thread thread = new Thread(this::writeAll, "recording-writer");
    private final Queue<Queued> queue = new ArrayDeque<>();
    private long queuedBytes;
    private boolean callsEnded;
    private @Nullable Completeness outcome;

    EntryQueue(RecordingWriter writer, long limitBytes, Consumer<String> warnings) {
        this.writer = writer;
        this.limitBytes = limitBytes;
        this.warnings = warnings;
        thread.setDaemon(true);
        thread.start();
    }

    long micros() {
        return (System.nanoTime() - startNanos) / 1000;
    }

    synchronized void add(Entry entry, long messageBytes) {
        if (outcome != null || (callsEnded && !(entry instanceof Entry.Change))) {
            return;
        }
        // One entry may exceed the limit, because a single large response is no sign of a slow disk.
        if (queuedBytes > limitBytes) {
            end(Completeness.OVERLOADED);
            return;
        }
        queue.add(new Queued(entry, ENTRY_BYTES + messageBytes));
        queuedBytes += ENTRY_BYTES + messageBytes;
        notifyAll();
    }

    /** Accepts only changes from now on. */
    synchronized void endCalls() {
        callsEnded = true;
    }

    synchronized boolean hasEnded() {
        return outcome != null;
    }

    /** Accepts no more entries. The first outcome counts. */
    synchronized void end(Completeness completeness) {
        if (outcome == null) {
            outcome = completeness;
            notifyAll();
        }
    }

    /** Waits until the file is closed, after {@link #end}. */
    Completeness awaitFile() throws InterruptedException {
        thread.join();
        return outcome();
    }

    private synchronized Completeness outcome() {
        return Objects.requireNonNull(outcome);
    }

    private synchronized boolean isEmpty() {
        return queue.isEmpty();
    }

    private synchronized @Nullable Entry take() throws InterruptedException {
        while (queue.isEmpty() && outcome == null) {
            wait();
        }
        Queued next = queue.poll();
        if (next == null) {
            return null;
        }
        queuedBytes -= next.bytes();
        return next.entry();
    }

    private void writeAll() {
        String cause = "";
        try (writer) {
            try {
                for (Entry entry = take(); entry != null; entry = take()) {
                    writer.append(entry);
                    if (isEmpty()) {
                        writer.flush();
                    }
                }
                writer.finish(outcome());
            } catch (IOException | InterruptedException failure) {
                cause = " (" + failure.getMessage() + ")";
                fail();
                writer.finish(Completeness.WRITE_FAILED);
            }
        } catch (IOException unmarked) {
            // The header still says that the file is unfinished.
            fail();
        }
        if (outcome() != Completeness.COMPLETE) {
            warnings.accept("The recording has ended and is incomplete: "
                    + outcome().problem() + cause + ". The proxy keeps forwarding until it is stopped.");
        }
    }

    private synchronized void fail() {
        outcome = Completeness.WRITE_FAILED;
        queue.clear();
    }
}

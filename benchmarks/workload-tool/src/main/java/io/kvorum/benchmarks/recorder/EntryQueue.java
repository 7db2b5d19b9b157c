package io.kvorum.benchmarks.recorder;

import io.grpc.Status;
import io.kvorum.benchmarks.recording.Completeness;
import io.kvorum.benchmarks.recording.Entry;
import io.kvorum.benchmarks.recording.RecordingWriter;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Passes entries to a thread that writes them, so that no call waits for the disk. If the queue overflows or a write fails, the
 * recording ends there and is marked as incomplete, and later entries are discarded. Thread-safe.
 */
final class EntryQueue {
    static final String SMALL_HEAP =
            "large messages did not fit in its heap; enlarge it, as with JDK_JAVA_OPTIONS=-Xmx8g";

    private static final String BACKLOG = "its backlog was too large; use a faster disk or a larger heap";

    /** An estimate of the heap that an entry takes beyond its message. */
    private static final int ENTRY_BYTES = 128;

    private final RecordingWriter writer;
    private final long limitBytes;
    private final Consumer<String> warnings;
    private final long startNanos = System.nanoTime();
    private final ExecutorService thread = Executors.newSingleThreadExecutor();
    private final AtomicLong queuedBytes = new AtomicLong();
    private long partialBytes;
    private volatile boolean callsEnded;
    private boolean hasGaps;
    private volatile String cause = "";
    private volatile @Nullable Completeness outcome;

    /** Whether an entry was lost, so that later ones would follow a hole. Only the writing thread uses it. */
    private boolean broken;

    EntryQueue(RecordingWriter writer, long limitBytes, Consumer<String> warnings) {
        this.writer = writer;
        this.limitBytes = limitBytes;
        this.warnings = warnings;
    }

    long micros() {
        return (System.nanoTime() - startNanos) / 1000;
    }

    synchronized void add(Entry entry, long messageBytes) {
        addPartial(0);
        if (outcome == null && (!callsEnded || entry instanceof Entry.Change)) {
            queuedBytes.addAndGet(ENTRY_BYTES + messageBytes);
            thread.execute(() -> write(entry, ENTRY_BYTES + messageBytes));
        }
    }

    /** Counts the bytes of messages that have not yet arrived whole; a negative number releases them. */
    synchronized void addPartial(long bytes) {
        partialBytes += bytes;
        if (queuedBytes.get() + partialBytes > limitBytes) {
            end(Completeness.OVERLOADED, partialBytes > queuedBytes.get() ? SMALL_HEAP : BACKLOG);
        }
    }

    /** Notes a gap. The recording goes on, but will be incomplete. */
    synchronized void missed(String reason) {
        if (outcome == null) {
            hasGaps = true;
            thread.execute(() -> write(note(reason), 0));
            warnings.accept("The recording will be incomplete: " + reason + ".");
        }
    }

    private Entry note(String text) {
        return new Entry.Close(Entry.NOTE, micros(), Status.Code.DATA_LOSS, text);
    }

    /** Accepts only changes from now on. */
    synchronized void endCalls() {
        callsEnded = true;
    }

    boolean hasEnded() {
        return outcome != null;
    }

    /** Accepts no more entries. The first outcome counts. The reason may be empty. */
    synchronized void end(Completeness completeness, String reason) {
        if (outcome == null) {
            cause = reason;
            outcome = hasGaps && completeness == Completeness.COMPLETE ? Completeness.CHANGES_LOST : completeness;
            thread.execute(this::closeFile);
            thread.shutdown();
        }
    }

    /** Waits until the file is closed, after {@link #end}. */
    Completeness awaitFile() throws InterruptedException {
        thread.awaitTermination(Long.MAX_VALUE, TimeUnit.DAYS);
        return Objects.requireNonNull(outcome);
    }

    private void write(Entry entry, long bytes) {
        boolean last = queuedBytes.addAndGet(-bytes) == 0;
        try {
            if (!broken) {
                writer.append(entry);
                if (last) {
                    writer.flush();
                }
            }
        } catch (IOException failure) {
            fail(Completeness.WRITE_FAILED, String.valueOf(failure.getMessage()));
        } catch (OutOfMemoryError full) {
            // An entry is encoded before any of it is written, so the file is intact.
            fail(Completeness.OVERLOADED, SMALL_HEAP);
        }
    }

    private synchronized void fail(Completeness completeness, String reason) {
        end(completeness, reason);
        broken = true;
        cause = reason;
        outcome = completeness;
    }

    private void closeFile() {
        try (writer) {
            try {
                if (outcome == Completeness.OVERLOADED) {
                    writer.append(note(cause));
                }
                writer.finish(Objects.requireNonNull(outcome));
            } catch (IOException failure) {
                fail(Completeness.WRITE_FAILED, String.valueOf(failure.getMessage()));
                writer.finish(Completeness.WRITE_FAILED);
            }
        } catch (IOException unmarked) {
            // The header still says that the file is unfinished.
            fail(Completeness.WRITE_FAILED, String.valueOf(unmarked.getMessage()));
        }
        if (outcome != Completeness.COMPLETE) {
            warnings.accept("The recording has ended and is incomplete: "
                    + Objects.requireNonNull(outcome).problem() + (cause.isEmpty() ? "" : " (" + cause + ")")
                    + (callsEnded ? "." : ". The proxy keeps forwarding until it is stopped."));
        }
    }
}

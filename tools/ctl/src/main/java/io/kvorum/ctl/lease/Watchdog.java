package io.kvorum.ctl.lease;

import java.io.DataInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * A process that terminates the job of {@code lock} by the lease's deadline, even if the tool was killed or is paused. It is a second JVM
 * because that works without a shell and on Windows. The job stays a child of the tool, with its terminal, signals and exit status.
 *
 * <p>The two processes share no clock. So the watchdog asks how much time is left, and counts it from before it asked: a delay can only
 * make the deadline earlier. It uses no class outside this package and the JDK. {@link GuardedJob} is the tool's side.
 */
final class Watchdog {
    /** The request for the remaining time. The JVM's own output, such as a thread dump, does not contain this byte. */
    static final int REQUEST = 5;

    /** The exit status if the job was terminated. */
    static final int TERMINATED = 3;

    /** The tool's messages. Each is its ordinal in one byte, and a {@code long}. */
    enum Message {
        /** The nanoseconds until the lease's local deadline. */
        REMAINING,
        /** The job's process ID. */
        STARTED,
        FINISHED,
        LOST
    }

    private final DataInputStream tool;
    private final Duration grace;
    private final ProcessTree job;

    /** The responses to requests, of which at most one is outstanding; 0 after the last message. */
    private final BlockingQueue<Long> remaining = new LinkedBlockingQueue<>();

    private volatile boolean isFinished;
    private volatile boolean isToolGone;

    private Watchdog(DataInputStream tool) throws IOException {
        this.tool = tool;
        this.grace = Duration.ofNanos(tool.readLong());
        this.job = new ProcessTree(grace, new String(tool.readNBytes(tool.readInt()), StandardCharsets.UTF_8));
    }

    /** Standard input begins with the grace period in nanoseconds, and the job's marker with its length. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        // Ctrl-C reaches all processes of the terminal. A hook that never returns keeps this one running until it
        // halts.
        Runtime.getRuntime().addShutdownHook(new Thread(new CompletableFuture<>()::join));
        int status = 1;
        try {
            status = new Watchdog(new DataInputStream(System.in)).run();
        } finally {
            Runtime.getRuntime().halt(status);
        }
    }

    private int run() throws InterruptedException {
        new Thread(this::readMessages, "messages").start();
        awaitEnd();
        if (isFinished) {
            return 0;
        }
        if (job.terminate() && isToolGone) {
            System.err.println("Error: the process that held the lock has exited, so the command was terminated");
        }
        return TERMINATED;
    }

    /** Returns at the deadline, or after the tool's last message. */
    private void awaitEnd() throws InterruptedException {
        long asked = ask();
        // The job does not start before the first response.
        Long left = remaining.take();
        while (left != null && left > 0) {
            long deadline = asked + left;
            long pause = Math.min(grace.toNanos(), (deadline - System.nanoTime()) / 2);
            if (remaining.poll(pause, TimeUnit.NANOSECONDS) != null) {
                return;
            }
            asked = ask();
            left = remaining.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
        }
    }

    private static long ask() {
        long now = System.nanoTime();
        System.out.write(REQUEST);
        System.out.flush();
        return now;
    }

    private void readMessages() {
        try {
            boolean isLast = false;
            while (!isLast) {
                Message message = Message.values()[tool.readUnsignedByte()];
                long value = tool.readLong();
                switch (message) {
                    case REMAINING -> remaining.add(value);
                    case STARTED -> ProcessHandle.of(value).ifPresent(job::add);
                    case FINISHED, LOST -> {
                        isFinished = message == Message.FINISHED;
                        isLast = true;
                    }
                }
            }
        } catch (IOException closed) {
            isToolGone = true;
        }
        remaining.add(0L);
    }
}

package io.kvorum.replication.driver.mail;

import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** A {@link Mailbox} that also limits the bytes of peer messages, which keep arriving while the protocol lane is blocked. */
public final class Requests {
    /** Smaller messages, such as heartbeats and votes, are limited only by their number. */
    private static final int COUNTED_BYTES_MIN = 1024;

    private final Mailbox<Mail> mailbox;
    private final long bytesMax;
    private final AtomicLong bytes = new AtomicLong();

    public Requests(int capacity, long bytesMax) {
        this.mailbox = new Mailbox<>(capacity);
        this.bytesMax = bytesMax;
    }

    /** Returns false if the queue is full. Any thread. */
    public boolean offer(Mail mail) {
        int size = countedBytes(mail);
        if (size == 0) {
            return mailbox.offer(mail);
        }
        if (bytes.getAndAdd(size) < bytesMax && mailbox.offer(mail)) {
            return true;
        }
        bytes.addAndGet(-size);
        return false;
    }

    /** See {@link Mailbox#poll}. */
    public @Nullable Mail poll() {
        Mail mail = mailbox.poll();
        int size = countedBytes(mail);
        if (size > 0) {
            bytes.addAndGet(-size);
        }
        return mail;
    }

    private static int countedBytes(@Nullable Mail mail) {
        return mail instanceof Mail.Incoming incoming && incoming.bytes() >= COUNTED_BYTES_MIN ? incoming.bytes() : 0;
    }

    public boolean isEmpty() {
        return mailbox.isEmpty();
    }

    public int size() {
        return mailbox.size();
    }
}

package io.kvorum.journal;

import io.kvorum.spi.MemberId;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/** The forwarded proposals that the leader has seen in its epoch, so that a duplicated message is not appended twice. */
final class ProposalDeduplicator {
    private static final int KEPT_MAX = 16_384;
    private static final int SENDERS_MAX = 1024;

    /** One process of a member. */
    private record Sender(MemberId member, long process) {}

    private final Map<Sender, NavigableSet<Long>> seen = new LinkedHashMap<>();

    /** Whether this number comes for the first time. One that is older than all that are remembered counts as seen. */
    synchronized boolean isNew(MemberId from, long number) {
        NavigableSet<Long> numbers = seen.computeIfAbsent(new Sender(from, number >>> 32), absent -> new TreeSet<>());
        if (numbers.size() >= KEPT_MAX) {
            if (number < numbers.first()) {
                return false;
            }
            numbers.pollFirst();
        }
        if (seen.size() > SENDERS_MAX) {
            seen.remove(seen.keySet().iterator().next());
        }
        return numbers.add(number);
    }

    /** A new epoch begins, and messages of older ones are refused by their epoch. */
    synchronized void clear() {
        seen.clear();
    }
}

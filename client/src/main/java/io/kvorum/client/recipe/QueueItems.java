package io.kvorum.client.recipe;

import com.google.protobuf.ByteString;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.RangeResponse;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.api.etcdserverpb.TxnResponse;
import io.kvorum.api.mvccpb.Event;
import io.kvorum.api.mvccpb.KeyValue;
import io.kvorum.client.EtcdClient;
import io.kvorum.client.Watcher;
import io.kvorum.client.error.CompactedException;
import io.kvorum.client.http2.Deadline;
import io.kvorum.client.keys.Entry;
import io.kvorum.client.keys.KeyPrefix;
import io.kvorum.client.keys.Keys;
import io.kvorum.client.keys.Transaction;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The keys of a {@link DistributedQueue}: an item is {@code <name>/<time>}, and its claim is {@code <name>/.claims/<time>}. */
record QueueItems(EtcdClient client, String name) {
    private static final String CLAIMS = "/.claims/";
    private static final int CANDIDATES_MAX = 16;

    /** Nanoseconds since 1970, even from a clock that started there at boot. No 32-bit number or time in seconds is that long. */
    private static final Pattern TIME = Pattern.compile("[1-9][0-9]{10,18}");

    /** A watch misses the items of a cluster that was restored to an earlier revision, so a consumer reads again after this time. */
    private static final Duration WATCH_TIME_MAX = Duration.ofMinutes(1);

    /** Tries to get an item; empty if another consumer was faster. */
    interface Attempt<T> {
        Optional<T> on(KeyValue item) throws InterruptedException;
    }

    String claimKey(String item) {
        return name + CLAIMS + item.substring(name.length() + 1);
    }

    /** Starts a transaction that requires the item to be unchanged and unclaimed. */
    <W> Transaction<String, W> ifAvailable(Keys<String, W> keys, Entry<String, ?> item) {
        return keys.transaction()
                .withRequestId()
                .ifModRevision(item.key(), item.modRevision())
                .ifAbsent(claimKey(item.key()));
    }

    /** Tries the unclaimed items, oldest first, and waits for more until an attempt succeeds. Returns empty at the deadline. */
    <T> Optional<T> first(Deadline deadline, Attempt<T> attempt) throws InterruptedException {
        RangeRequest.Builder oldest = prefix("/1")
                .range()
                .setRangeEnd(prefix("/9").end())
                .setSortTarget(RangeRequest.SortTarget.MOD)
                .setSortOrder(RangeRequest.SortOrder.ASCEND)
                .setLimit(1);
        long start = 0;
        while (true) {
            TxnResponse page = Retries.call(client, deadline, () -> readWithClaims(oldest));
            start = oldest.getMinModRevision() == 0 ? page.getHeader().getRevision() : start;
            RangeResponse found = page.getResponses(0).getResponseRange();
            List<String> claims = page.getResponses(1).getResponseRange().getKvsList().stream()
                    .map(claim -> claim.getKey().toStringUtf8())
                    .toList();
            for (KeyValue candidate : found.getKvsList()) {
                String claim = claimKey(candidate.getKey().toStringUtf8());
                Optional<T> result =
                        isItem(candidate) && !claims.contains(claim) ? attempt.on(candidate) : Optional.empty();
                if (result.isPresent()) {
                    return result;
                }
            }
            if (found.getMore()) {
                // Other keys may have the last revision too, so the next page begins with it.
                long last = found.getKvs(found.getKvsCount() - 1).getModRevision();
                long grown = 2 * oldest.getLimit() + claims.size();
                boolean tied = found.getKvs(0).getModRevision() == last;
                oldest.setMinModRevision(last).setLimit(tied ? grown : Math.min(grown, CANDIDATES_MAX));
            } else if (deadline.passed()) {
                return Optional.empty();
            } else {
                // A claim on an item of an earlier page may have ended since that page was read.
                long from = start + 1;
                Retries.call(client, deadline, () -> awaitItem(from, deadline.orIn(WATCH_TIME_MAX)));
                oldest.clearMinModRevision().setLimit(1);
            }
        }
    }

    private TxnResponse readWithClaims(RangeRequest.Builder items) {
        TxnRequest.Builder request = TxnRequest.newBuilder();
        request.addSuccessBuilder().setRequestRange(items);
        request.addSuccessBuilder().setRequestRange(prefix(CLAIMS).range());
        return client.kv().txn(request.build());
    }

    /** A lock's key ends in its lease ID in hexadecimal, which may consist of decimal digits. */
    private boolean isItem(KeyValue candidate) {
        String suffix = candidate.getKey().toStringUtf8().substring(name.length() + 1);
        return TIME.matcher(suffix).matches() && !suffix.equals(Long.toHexString(candidate.getLease()));
    }

    /** Waits until an item is added or a claim ends. Returns false at the deadline. */
    private boolean awaitItem(long revision, Deadline deadline) {
        var changes = prefix("/").watch().setStartRevision(revision);
        try (Watcher watcher = client.watch(changes.build())) {
            boolean offered = false;
            while (!offered && !deadline.passed()) {
                offered = watcher.next(Duration.ofNanos(Math.max(1, deadline.left()))).stream()
                        .flatMap(response -> response.getEventsList().stream())
                        .anyMatch(this::offersItem);
            }
            return offered;
        } catch (CompactedException missed) {
            return true;
        }
    }

    private boolean offersItem(Event event) {
        return event.getType() == Event.EventType.PUT
                ? isItem(event.getKv())
                : event.getKv().getKey().toStringUtf8().startsWith(name + CLAIMS);
    }

    private KeyPrefix prefix(String suffix) {
        return new KeyPrefix(ByteString.copyFromUtf8(name + suffix));
    }
}

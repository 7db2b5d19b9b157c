package io.kvorum.client.recipe;

import com.google.protobuf.ByteString;
import io.kvorum.api.etcdserverpb.WatchCreateRequest;
import io.kvorum.client.EtcdClient;
import io.kvorum.client.Watcher;
import io.kvorum.client.error.CompactedException;
import io.kvorum.client.error.EtcdException;
import io.kvorum.client.http2.Deadline;
import java.time.Duration;
import java.util.Set;

/** Waits for keys to be deleted. */
final class Deletions {
    private Deletions() {}

    /**
     * Returns when one of the keys is deleted, when the deadline passes, or when the watch may have missed a deletion. In every case the
     * caller reads the keys again.
     *
     * @param range covers all of the keys
     * @param revision at which the caller saw the keys
     */
    static void await(
            EtcdClient client, WatchCreateRequest.Builder range, Set<ByteString> keys, long revision, Deadline deadline)
            throws InterruptedException {
        range.setStartRevision(revision + 1).addFilters(WatchCreateRequest.FilterType.NOPUT);
        try (Watcher watcher = client.watch(range.build())) {
            while (!deadline.passed()) {
                if (watcher.next(Duration.ofNanos(deadline.left())).stream()
                        .flatMap(response -> response.getEventsList().stream())
                        .anyMatch(event -> keys.contains(event.getKv().getKey()))) {
                    return;
                }
            }
        } catch (CompactedException missed) {
            // The caller's next read shows what happened.
        } catch (EtcdException failure) {
            Retries.requireTransient(client, failure);
            Retries.backOff();
        }
    }

    /** As {@link #await(EtcdClient, WatchCreateRequest.Builder, Set, long, Deadline)}, for one key. */
    static void await(EtcdClient client, ByteString key, long revision, Deadline deadline) throws InterruptedException {
        await(client, WatchCreateRequest.newBuilder().setKey(key), Set.of(key), revision, deadline);
    }
}

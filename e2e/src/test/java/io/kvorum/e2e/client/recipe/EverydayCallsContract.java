package io.kvorum.e2e.client.recipe;

import static io.kvorum.e2e.client.recipe.Checks.awaitNoRecipeThreads;
import static io.kvorum.e2e.client.recipe.Checks.next;
import static io.kvorum.e2e.client.recipe.Checks.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.client.EtcdClient;
import io.kvorum.client.Watcher;
import io.kvorum.client.keys.Codec;
import io.kvorum.client.keys.Entry;
import io.kvorum.client.keys.Keys;
import io.kvorum.client.keys.Listing;
import io.kvorum.client.keys.Transaction;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestInstance;

/** {@link Keys} and {@link Transaction} against one server, which subclasses start. Each test has its own prefix, {@link #name}. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // set before each test
abstract class EverydayCallsContract {
    EtcdClient client;
    Keys<String, String> keys;
    String name;

    abstract String endpoint();

    @BeforeEach
    void connect(TestInfo test) {
        client = Checks.client(endpoint());
        keys = Keys.strings(client);
        name = test.getTestMethod().orElseThrow().getName();
    }

    /** With the client still open, so that its close cannot hide a leak. */
    @AfterEach
    void noThreadIsLeft() {
        try {
            awaitNoRecipeThreads();
        } finally {
            client.close();
        }
    }

    @Test
    void prefixesAreReadInPagesAtOneRevisionAndDeleted() {
        for (String key : List.of("/a", "/b", "/c", "/d", "/e", "0")) {
            keys.put(name + key, key);
        }
        Listing<String, String> listing = keys.getPrefix(name + "/");
        assertThat(listing).extracting(Entry::value).containsExactly("/a", "/b", "/c", "/d", "/e");

        Iterator<Entry<String, String>> pages = keys.scan(name + "/", 2).iterator();
        long later = keys.put(name + "/e", "changed after the first page");
        assertThat(pages).toIterable().containsExactlyElementsOf(listing);
        assertThat(later).isEqualTo(listing.revision() + 1);

        assertThat(keys.delete(name + "/a")).isTrue();
        assertThat(keys.delete(name + "/a")).isFalse();
        assertThat(keys.deletePrefix(name + "/")).isEqualTo(4);
        assertThat(keys.scan(name + "/", 2)).isEmpty();
        assertThat(keys.getPrefix("")).extracting(Entry::key).contains(name + "0");
        assertThatThrownBy(() -> keys.deletePrefix("")).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void binaryKeysAndOtherValueTypesWork() {
        byte[] prefix = {'~', (byte) 0xff};
        byte[] key = {'~', (byte) 0xff, 0};
        Keys.bytes(client).put(key, new byte[] {(byte) 0x80});
        assertThat(Keys.bytes(client).getPrefix(prefix)).singleElement().satisfies(entry -> {
            assertThat(entry.key()).isEqualTo(key);
            assertThat(entry.value()).containsExactly(0x80);
        });
        assertThat(Keys.bytes(client).deletePrefix(prefix)).isOne();

        Keys<String, Integer> lengths = keys.withValues(Codec.of(length -> new byte[length], bytes -> bytes.length));
        lengths.put(name, 3);
        assertThat(lengths.get(name)).contains(3);
    }

    @Test
    void conditionalWritesApplyOnlyIfTheConditionHolds() {
        assertThat(keys.compareAndSet(name, "", "x")).isFalse();
        assertThat(keys.putIfAbsent(name, "one")).isTrue();
        assertThat(keys.putIfAbsent(name, "two")).isFalse();
        assertThat(keys.compareAndSet(name, "two", "three")).isFalse();
        assertThat(keys.compareAndSet(name, "one", "two")).isTrue();
        assertThat(keys.entry(name))
                .hasValueSatisfying(entry -> assertThat(entry.version()).isEqualTo(2));
    }

    @Test
    void aTransactionRunsOneBranch() {
        long revision = keys.put(name + "/state", "open");
        keys.put(name + "/owner", "ann");
        Transaction<String, String> close = keys.transaction()
                .ifModRevision(name + "/state", revision)
                .ifPresent(name + "/owner")
                .put(name + "/state", "closed")
                .deletePrefix(name + "/o")
                .otherwise()
                .getPrefix(name + "/");

        assertThat(close.commit()).isEqualTo(new Transaction.Result<>(true, revision + 2, List.of(), 1));
        Transaction.Result<String, String> again = close.commit();
        assertThat(again.succeeded()).isFalse();
        assertThat(again.entries()).extracting(Entry::value).containsExactly("closed");
        assertThatThrownBy(() -> close.ifAbsent(name)).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void aWatchFromAListingMissesNothing() {
        Listing<String, String> listing = keys.getPrefix(name + "/");
        long put = keys.put(name + "/a", "before the watch");
        BlockingQueue<Object> seen = new LinkedBlockingQueue<>();
        try (Watcher watcher = keys.watchPrefix(
                name + "/",
                listing.revision() + 1,
                change -> seen.add(change.key() + change.value() + change.revision()),
                seen::add)) {
            keys.put(name + "0", "outside the prefix");
            keys.delete(name + "/a");
            assertThat(next(seen)).isEqualTo(name + "/aOptional[before the watch]" + put);
            assertThat(next(seen)).isEqualTo(name + "/aOptional.empty" + (put + 2));
        }
    }

    @Test
    void aCancelledAsyncCallEndsAndItsResultIsClosed() {
        CompletableFuture<Void> started = new CompletableFuture<>();
        CompletableFuture<Void> closed = new CompletableFuture<>();
        CompletableFuture<AutoCloseable> call = client.async(() -> {
            started.complete(null);
            assertThatThrownBy(() -> new CountDownLatch(1).await()).isInstanceOf(InterruptedException.class);
            return () -> closed.complete(null);
        });
        result(started);
        call.cancel(true);
        result(closed);
        assertThat(result(client.async(() -> keys.get(name)))).isEmpty();
    }
}

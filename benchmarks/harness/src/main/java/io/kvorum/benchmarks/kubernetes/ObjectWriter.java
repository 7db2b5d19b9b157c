package io.kvorum.benchmarks.kubernetes;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.Status;
import io.kvorum.api.etcdserverpb.Compare;
import io.kvorum.api.etcdserverpb.RangeResponse;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.api.etcdserverpb.TxnResponse;
import io.kvorum.benchmarks.load.PodValues;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;

/** Writes the objects of one resource as kube-apiserver does: with a transaction that is guarded by the key's mod revision. */
final class ObjectWriter {
    private static final int ATTEMPTS = 10;
    private static final long RETRY_MILLIS = 500;

    /** Beyond this size, objects repeat the values of others, but so far apart that no block of a store compresses better. */
    private static final int VALUES_BYTES_MAX = 32 << 20;

    private final StoreClient client;
    private final StoreClient.Connection connection;
    private final Resource resource;
    private final WriteLog log;
    private final long firstSeed;
    private final byte[][] values;
    private final AtomicLong writes = new AtomicLong();
    private volatile LongConsumer listener = revision -> {};

    /** Makes the values of about this many objects, so that a write only has to change a few fields. */
    ObjectWriter(StoreClient client, StoreClient.Connection connection, Resource resource, int objects, WriteLog log) {
        this.client = client;
        this.connection = connection;
        this.resource = resource;
        this.log = log;
        this.firstSeed = (long) resource.name().hashCode() << 32;
        this.values = new byte[Math.min(objects, VALUES_BYTES_MAX / resource.valueBytes())][];
        Arrays.setAll(values, index -> PodValues.of(firstSeed + index, resource.valueBytes()));
    }

    Resource resource() {
        return resource;
    }

    /** The number of acknowledged writes. */
    long writes() {
        return writes.get();
    }

    /** Reports the revision of each later write. */
    void reportTo(LongConsumer revisions) {
        listener = revisions;
    }

    /**
     * Writes the next version of an object. No other write of the same object may be in flight.
     *
     * @param modRevision of the object, or 0 to create it
     * @param lease or 0 for none
     * @return the revision of the write
     */
    CompletableFuture<Long> write(int index, long modRevision, long lease) {
        ByteString key = resource.key(index);
        byte[] value = PodValues.version(values[index % values.length], firstSeed + index, modRevision);
        TxnRequest.Builder request = TxnRequest.newBuilder();
        request.addCompareBuilder()
                .setKey(key)
                .setTarget(Compare.CompareTarget.MOD)
                .setResult(Compare.CompareResult.EQUAL)
                .setModRevision(modRevision);
        request.addSuccessBuilder()
                .getRequestPutBuilder()
                .setKey(key)
                .setValue(UnsafeByteOperations.unsafeWrap(value))
                .setLease(lease);
        request.addFailureBuilder().getRequestRangeBuilder().setKey(key);
        Write write = new Write(key, request.build());
        if (log.admit(write.result, key.size() + value.length)) {
            write.send();
        }
        return write.result;
    }

    private final class Write {
        private final CompletableFuture<Long> result = new CompletableFuture<>();
        private final long start = System.nanoTime();
        private final ByteString key;
        private final TxnRequest request;
        private int attempts;

        Write(ByteString key, TxnRequest request) {
            this.key = key;
            this.request = request;
        }

        void send() {
            attempts++;
            client.on(connection)
                    .start("KV/Txn", request, TxnResponse.parser())
                    .thenAccept(this::complete)
                    .exceptionally(failure -> {
                        failed(Objects.requireNonNullElse(failure.getCause(), failure));
                        return null;
                    });
        }

        private void failed(Throwable failure) {
            if (StoreClient.isTransient(Status.fromThrowable(failure)) && attempts < ATTEMPTS) {
                log.failed();
                CompletableFuture.delayedExecutor(RETRY_MILLIS, TimeUnit.MILLISECONDS)
                        .execute(this::send);
            } else {
                result.completeExceptionally(failure);
            }
        }

        private void complete(TxnResponse response) {
            long revision = revisionOf(response);
            log.acknowledged(revision, key.size() + resource.valueBytes(), System.nanoTime() - start);
            writes.incrementAndGet();
            listener.accept(revision);
            result.complete(revision);
        }

        private long revisionOf(TxnResponse txn) {
            if (txn.getSucceeded()) {
                return txn.getHeader().getRevision();
            }
            RangeResponse current = txn.getResponses(0).getResponseRange();
            if (attempts == 1 || current.getKvsCount() == 0) {
                throw new IllegalStateException(
                        "the mod revision of " + key.toStringUtf8() + " is not that of its last acknowledged write");
            }
            // An earlier attempt was applied although its response was lost.
            return current.getKvs(0).getModRevision();
        }
    }
}

package io.kvorum.engine.corruption;

import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.etcdserverpb.HashKVResponse;
import io.kvorum.api.etcdserverpb.HashResponse;
import io.kvorum.api.etcdserverpb.ResponseHeader;
import io.kvorum.engine.apply.EntryHashes;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.peer.PeerReceiver;
import io.kvorum.state.RowHash;
import io.kvorum.state.command.CallAnswer;
import io.kvorum.state.mvcc.KeyHash;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Tells another member the hashes of this one. Any thread.
 *
 * <pre>
 * revision (8 bytes)                             → HashKVResponse: the history up to it; the header has the newest revision
 * version of the hash (1 byte) · index (8 bytes) → HashResponse: all other rows after that entry
 * </pre>
 *
 * <p>Earlier releases know the first question only. Whoever does not know a question, or another version, refuses it as none, and
 * is left out of the comparison.
 */
public record HashAnswers(Hashing hashing, EntryHashes entries) implements PeerReceiver {
    /** Channel on which members ask. */
    public static final String CHANNEL = "hash";

    /** Asks for the hash up to {@code revision}. */
    static Bytes question(long revision) {
        return Bytes.wrap(ByteBuffer.allocate(Long.BYTES).putLong(revision).array());
    }

    /** Asks for the hash of all rows but those of keys, after the entry at {@code index}. */
    static Bytes questionAfter(long index) {
        return Bytes.wrap(ByteBuffer.allocate(1 + Long.BYTES)
                .put((byte) RowHash.VERSION)
                .putLong(index)
                .array());
    }

    @Override
    public void onMessage(MemberId from, Bytes message) {
        // Only calls mean something here.
    }

    @Override
    public CompletionStage<Bytes> onCall(Optional<MemberId> from, Bytes request) {
        if (request.length() == 1 + Long.BYTES && request.get(0) == RowHash.VERSION) {
            return answer(
                    entries.after(request.slice(1, Long.BYTES).toByteBuffer().getLong()));
        }
        if (request.length() != Long.BYTES) {
            return CompletableFuture.failedFuture(new IllegalArgumentException("malformed hash request"));
        }
        CompletableFuture<Bytes> answer = new CompletableFuture<>();
        boolean accepted =
                hashing.offer(() -> answer.complete(hash(request.toByteBuffer().getLong())));
        if (!accepted) {
            answer.complete(CallAnswer.of(new KvorumException(ErrorCode.TOO_MANY_REQUESTS)));
        }
        return answer;
    }

    private static CompletionStage<Bytes> answer(CompletionStage<Integer> hash) {
        return hash.handle((known, failure) -> failure instanceof KvorumException refusal
                ? CallAnswer.of(refusal)
                : CallAnswer.of(HashResponse.newBuilder().setHash(known).build()));
    }

    private Bytes hash(long revision) {
        try {
            KeyHash hash = hashing.hash(revision);
            return CallAnswer.of(HashKVResponse.newBuilder()
                    .setHeader(ResponseHeader.newBuilder().setRevision(hashing.newestRevision()))
                    .setHash(hash.hash())
                    .setHashRevision(hash.hashRevision())
                    .setCompactRevision(hash.compactRevision())
                    .build());
        } catch (KvorumException refusal) {
            return CallAnswer.of(refusal);
        }
    }
}

package io.kvorum.ctl.undelete;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.RangeResponse;
import io.kvorum.api.etcdserverpb.ResponseHeader;
import io.kvorum.api.mvccpb.KeyValue;
import io.kvorum.cli.extract.Deletions;
import io.kvorum.client.keys.KeyPrefix;
import io.kvorum.ctl.session.DeletionHistory;
import io.kvorum.ctl.session.Session;
import java.io.IOException;
import java.io.InputStream;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.Consumer;

/** Reads the present and past keys under a prefix from the cluster. */
record ClusterKeys(Session session, KeyPrefix prefix) {
    private static final String RANGE = "etcdserverpb.KV/Range";
    private static final int PAGE_KEYS = 1_000;

    /** Returns the cluster's ID and revision. Fails unless the caller may read the whole prefix. */
    ResponseHeader header() {
        return session.ask(RANGE, prefix.range().setCountOnly(true).build(), RangeResponse.parser())
                .getHeader();
    }

    /** Visits the pairs of a past revision in key order. */
    void readAt(long revision, Consumer<KeyValue> visitor) {
        new Scan(visitor).run(prefix.range().setRevision(revision));
    }

    /** Visits the present keys in order, without values. Pages may have different revisions, so a compaction does no harm. */
    void readPresent(Consumer<KeyValue> visitor) {
        new Scan(visitor).run(prefix.range().setKeysOnly(true));
    }

    /** Reads any key, also outside the prefix. Revision 0 is the present. */
    Optional<KeyValue> get(ByteString key, long revision) {
        RangeRequest request =
                RangeRequest.newBuilder().setKey(key).setRevision(revision).build();
        return session
                .server()
                .read(RANGE, request, (response, length) -> RangeResponse.parseFrom(response), session.limit())
                .getKvsList()
                .stream()
                .findFirst();
    }

    /** Searches the history for deletions up to a revision. */
    DeletionHistory.Result<Deletions> history(long end) {
        return new DeletionHistory(session.server(), prefix, session.limit(), ChronoUnit.FOREVER.getDuration())
                .search(end, Deletions.NONE, (found, deleted) -> found.plusKey(deleted.getModRevision(), 0));
    }

    /** Decodes each page while it arrives, so that only one value is in memory. */
    private final class Scan {
        private final Consumer<KeyValue> visitor;
        private ByteString last = ByteString.EMPTY;

        Scan(Consumer<KeyValue> visitor) {
            this.visitor = visitor;
        }

        void run(RangeRequest.Builder request) {
            request.setLimit(PAGE_KEYS);
            while (session.server().read(RANGE, request.build(), (page, length) -> visit(page), session.limit())) {
                request.setKey(last.concat(ByteString.copyFrom(new byte[1])));
            }
        }

        /** Returns whether another page follows. */
        private boolean visit(InputStream page) throws IOException {
            CodedInputStream in = CodedInputStream.newInstance(page);
            boolean more = false;
            for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
                switch (WireFormat.getTagFieldNumber(tag)) {
                    case RangeResponse.KVS_FIELD_NUMBER -> visit(KeyValue.parseFrom(in.readBytes()));
                    case RangeResponse.MORE_FIELD_NUMBER -> more = in.readBool();
                    default -> in.skipField(tag);
                }
            }
            return more;
        }

        private void visit(KeyValue pair) {
            // A retried request repeats pairs.
            if (ByteString.unsignedLexicographicalComparator().compare(pair.getKey(), last) > 0) {
                last = pair.getKey();
                visitor.accept(pair);
            }
        }
    }
}

package io.kvorum.benchmarks.jmh;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import io.kvorum.api.Kv;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.answer.RangeAnswer;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.benchmarks.load.Workload;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;

/** Time of a range whose rows are in the row cache, from the request to the encoded answer in a buffer. */
public class RangeBenchmark extends Microbenchmark {
    /** Rows of the answer. */
    @Param("10000")
    public int rows;

    private final EncodingReply reply = new EncodingReply();
    private BareEngine engine;
    private Kv kv;
    private RangeRequest request;
    private RequestContext context;

    @Setup
    public void fill() {
        engine = new BareEngine();
        engine.batch.fill(rows, engine::apply);
        kv = engine.service(Kv.class);
        context = RequestContext.background(Runnable::run);
        ByteString all = ByteString.copyFrom(new byte[1]);
        request = RangeRequest.newBuilder()
                .setKey(all)
                .setRangeEnd(all)
                .setSerializable(true)
                .build();
    }

    /** Gives the length of the encoded answer. */
    @Benchmark
    public long range() {
        reply.bytes = 0;
        kv.range(context, request, reply);
        engine.runtime.drain();
        if (reply.bytes < (long) rows * Workload.VALUE_BYTES) {
            throw new IllegalStateException("an answer of " + reply.bytes + " bytes for " + rows + " rows");
        }
        return reply.bytes;
    }

    /** Encodes as a transport would, into one buffer that is used again. */
    private static final class EncodingReply implements Reply<RangeAnswer> {
        private byte[] buffer = new byte[0];
        private long bytes;

        @Override
        public void complete(RangeAnswer answer) {
            int size = answer.encodedSize();
            if (buffer.length < size) {
                buffer = new byte[size];
            }
            CodedOutputStream out = CodedOutputStream.newInstance(buffer, 0, size);
            try {
                answer.encodeTo(out);
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
            bytes = size;
        }

        @Override
        public void fail(KvorumException failure) {
            throw failure;
        }
    }
}

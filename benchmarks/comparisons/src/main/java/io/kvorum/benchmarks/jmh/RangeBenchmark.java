package io.kvorum.benchmarks.jmh;

import com.google.common.base.Throwables;
import com.google.protobuf.CodedOutputStream;
import io.kvorum.api.Kv;
import io.kvorum.api.Reply;
import io.kvorum.api.answer.RangeAnswer;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.benchmarks.load.BlockingClient;
import io.kvorum.benchmarks.load.Workload;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.stream.LongStream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;

/** Time of a range whose rows are in the row cache, from the request to the encoded answer in a buffer. */
public class RangeBenchmark extends Microbenchmark {
    /** Rows of the answer. */
    @Param("10000")
    public int rows;

    private final Reply<RangeAnswer> reply = Reply.of(this::encode, Throwables::throwIfUnchecked);
    private final RangeRequest request =
            BlockingClient.keysUnder("").setSerializable(true).build();
    private BareEngine engine;
    private Kv kv;
    private byte[] buffer = new byte[0];
    private int bytes;

    @Setup
    public void fill() {
        engine = new BareEngine();
        LongStream.range(0, rows).mapToObj(Workload::key).forEach(engine::put);
        kv = engine.service(Kv.class);
    }

    /** Gives the length of the encoded answer. */
    @Benchmark
    public long range() {
        bytes = 0;
        kv.range(engine.context, request, reply);
        engine.runtime.drain();
        if (bytes < (long) rows * Workload.VALUE_BYTES) {
            throw new IllegalStateException("an answer of " + bytes + " bytes for " + rows + " rows");
        }
        return bytes;
    }

    /** Encodes as a transport would, into one buffer that is used again. */
    private void encode(RangeAnswer answer) {
        bytes = answer.encodedSize();
        if (buffer.length < bytes) {
            buffer = new byte[bytes];
        }
        try {
            answer.encodeTo(CodedOutputStream.newInstance(buffer, 0, bytes));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}

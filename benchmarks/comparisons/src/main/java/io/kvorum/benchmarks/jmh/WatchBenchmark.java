package io.kvorum.benchmarks.jmh;

import com.google.common.base.Preconditions;
import com.google.protobuf.ByteString;
import io.kvorum.api.Sink;
import io.kvorum.api.Watch;
import io.kvorum.api.WatchStream;
import io.kvorum.api.answer.WatchAnswer;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.etcdserverpb.WatchCreateRequest;
import io.kvorum.api.etcdserverpb.WatchRequest;
import io.kvorum.benchmarks.load.Workload;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;

/** Time of one put whose event goes to many watchers, until the last of their sinks has it. */
public class WatchBenchmark extends Microbenchmark {
    private static final ByteString KEY = Workload.key(1);

    /** Watchers of one key. */
    @Param("1000")
    public int watchers;

    /** Streams they are spread over. */
    @Param("10")
    public int streams;

    private BareEngine engine;
    private CountingSink sink;

    @Setup(Level.Iteration)
    public void watch() {
        engine = new BareEngine();
        sink = new CountingSink();
        Watch watch = engine.service(Watch.class);
        WatchRequest create = WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder().setKey(KEY))
                .build();
        for (int stream = 0; stream < streams; stream++) {
            WatchStream opened = watch.open(engine.context, sink);
            for (int watcher = stream; watcher < watchers; watcher += streams) {
                opened.request(create);
            }
        }
        engine.runtime.drain();
        sink.expect("acknowledged watchers", watchers);
    }

    /** Gives how many answers there were. */
    @Benchmark
    public long fanOut() {
        sink.answers = 0;
        engine.put(KEY);
        sink.expect("events", watchers);
        return sink.answers;
    }

    /** Is always ready, and counts; all streams share it as there is one thread. */
    private static final class CountingSink implements Sink<WatchAnswer> {
        private long answers;

        void expect(String what, long count) {
            Preconditions.checkState(answers == count, "%s %s instead of %s", answers, what, count);
        }

        @Override
        public boolean offer(WatchAnswer answer) {
            answers++;
            return true;
        }

        @Override
        public boolean isReady() {
            return true;
        }

        @Override
        public void onReady(Runnable signal) {
            // It never becomes unready.
        }

        @Override
        public void complete() {
            // The benchmark closes no stream.
        }

        @Override
        public void fail(KvorumException failure) {
            throw failure;
        }
    }
}

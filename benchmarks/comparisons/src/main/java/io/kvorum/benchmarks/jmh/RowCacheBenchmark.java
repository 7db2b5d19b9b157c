package io.kvorum.benchmarks.jmh;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.google.protobuf.ByteString;
import io.kvorum.state.mvcc.row.RowCache;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Setup;

/**
 * What it costs to keep a row that was just written, in the cache for such rows and in the library's: the reason why there is
 * one of our own. Both have the same room and are full after a moment.
 */
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class RowCacheBenchmark extends Microbenchmark {
    private static final long CACHE_BYTES = 64 << 20;
    private static final int ROW_BYTES = 300;

    private final ByteString row = ByteString.copyFrom(new byte[ROW_BYTES]);
    private RowCache own;
    private Cache<Long, ByteString> library;
    private long revision;

    @Setup(Level.Iteration)
    public void empty() {
        own = new RowCache(CACHE_BYTES);
        library = Caffeine.newBuilder()
                .maximumWeight(CACHE_BYTES)
                .weigher((Long at, ByteString value) -> value.size())
                .executor(Runnable::run)
                .build();
    }

    @Benchmark
    public void own() {
        own.put(++revision, 0, row);
    }

    @Benchmark
    public void library() {
        library.put(++revision, row);
    }
}

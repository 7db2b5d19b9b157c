package io.kvorum.tck.wal;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.Experimental;
import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.wal.WalContext;
import io.kvorum.spi.wal.WalOpener;
import io.kvorum.spi.wal.WriteAheadLog;
import io.kvorum.tck.FixedWalContext;
import io.kvorum.tck.sim.SimulatedRuntime;
import io.kvorum.tck.sim.disk.PowerFailures;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.LongStream;

/** Appends, syncs and releases. After a crash, the log must be a gapless part of the history with all synced, unreleased records. */
@Experimental
public final class LogWorkload implements PowerFailures.Workload {
    private final SplittableRandom random;
    private final int recordBytesMax;
    private final Function<WalContext, WalOpener> factory;
    private final List<Bytes> history = new ArrayList<>();
    private long synced;
    private long released = 1;

    public LogWorkload(long seed, int recordBytesMax, Function<WalContext, WalOpener> factory) {
        this.random = new SplittableRandom(seed);
        this.recordBytesMax = recordBytesMax;
        this.factory = factory;
    }

    @Override
    public Runnable recover(SimulatedRuntime runtime, Volume volume) {
        List<Long> replayed = new ArrayList<>();
        WriteAheadLog log = factory.apply(
                        new FixedWalContext(runtime, runtime.directory(), recordBytesMax).withVolume(volume))
                .open((lsn, type, payload) -> {
                    replayed.add(lsn);
                    assertThat(Bytes.copyOf(payload)).isEqualTo(history.get((int) lsn - 1));
                });
        assertThat(log.appendedLsn()).as("the last recovered record").isBetween(synced, (long) history.size());
        assertThat(log.firstLsn()).as("the first recovered record").isLessThanOrEqualTo(released);
        synced = log.appendedLsn();
        assertThat(replayed)
                .isEqualTo(
                        LongStream.rangeClosed(log.firstLsn(), synced).boxed().toList());
        history.subList((int) synced, history.size()).clear();
        return () -> write(log);
    }

    private void write(WriteAheadLog log) {
        for (int left = random.nextInt(1, 20); left > 0; left--) {
            byte[] payload = new byte[Math.min(recordBytesMax, random.nextInt(random.nextInt(8) == 0 ? 60_000 : 600))];
            random.nextBytes(payload);
            history.add(Bytes.wrap(payload));
            log.append((byte) 1, Bytes.wrap(payload));
        }
        if (random.nextInt(3) > 0) {
            synced = log.sync();
            if (random.nextInt(4) == 0) {
                released = random.nextLong(released, synced + 1);
                log.releaseBefore(released);
            }
        }
    }
}

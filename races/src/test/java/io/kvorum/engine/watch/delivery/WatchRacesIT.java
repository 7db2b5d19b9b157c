package io.kvorum.engine.watch.delivery;

import static io.kvorum.races.Interleavings.check;
import static io.kvorum.races.Interleavings.concurrently;
import static io.kvorum.races.Interleavings.expect;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class WatchRacesIT {
    @Test
    void theFanOutResumesWhenTransportsReleaseItsMemory() {
        check(() -> {
            AtomicInteger wakeUps = new AtomicInteger();
            WatchMemory memory = new WatchMemory(100, wakeUps::incrementAndGet);
            memory.takeAnyway(100);

            concurrently(memory::awaitRoom, () -> memory.give(30), () -> memory.give(30));

            expect(wakeUps.get() > 0 && !memory.isAwaited(), "the watch lane is woken");
        });
    }
}

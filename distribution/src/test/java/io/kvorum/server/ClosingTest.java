package io.kvorum.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.spi.ComponentException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An embedded server that is closed more than once, by more than one thread, or before it serves. */
final class ClosingTest {
    @TempDir
    Path directory;

    @Test
    void aServerInMemoryMayBeClosedTwiceAndStillTellsWhereItWas() {
        Kvorum server = Kvorum.embedded().inMemory().port(0).start();
        String endpoint = server.clientEndpoint();
        server.close();
        server.close();
        assertThat(server.clientEndpoint()).isEqualTo(endpoint);
    }

    /** A servlet container lists the threads right after closing, and reports those that are still exiting. Hence no stack traces. */
    @Test
    void noThreadOfTheMemberIsAliveAfterwards() {
        ThreadGroup group = Thread.currentThread().getThreadGroup();
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        for (int i = 0; i < 2; i++) {
            Thread[] alive = new Thread[before.size() + 100];
            try (Kvorum server = Kvorum.embedded().inMemory().port(0).start()) {
                server.client().put("key", "value");
            }
            int count = group.enumerate(alive);
            assertThat(Arrays.stream(alive, 0, count).filter(thread -> !before.contains(thread)))
                    .extracting(Thread::getName)
                    .noneMatch(name -> name.startsWith("kvorum-"));
        }
    }

    /** Whichever thread comes second does not return before all is given back. */
    @Test
    void twoThreadsThatCloseItBothFindThePortFreeAfterwards() throws Exception {
        Kvorum server = Kvorum.embedded().inMemory().port(0).start();
        int port = URI.create(server.clientEndpoint()).getPort();
        CyclicBarrier together = new CyclicBarrier(2);
        ExecutorService threads = Executors.newFixedThreadPool(2);
        try {
            Callable<Void> closing = () -> {
                together.await(60, TimeUnit.SECONDS);
                server.close();
                requireFree(port);
                return null;
            };
            for (Future<Void> end : List.of(threads.submit(closing), threads.submit(closing))) {
                end.get(60, TimeUnit.SECONDS);
            }
        } finally {
            threads.shutdown();
        }
    }

    private static synchronized void requireFree(int port) throws Exception {
        new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
    }

    /** It waits for another founder that never comes; a program that has enough of it interrupts its thread. */
    @Test
    void aStartThatIsInterruptedGivesEverythingBack() throws Exception {
        int clients = freePort();
        int peers = freePort();
        Path data = directory.resolve("data");
        Kvorum.Builder first = Kvorum.embedded()
                .dataDirectory(data)
                .port(clients)
                .setting("wal", "memory")
                .setting("storage", "memory")
                .setting("name", "one")
                .setting("listen-peer-urls", "http://127.0.0.1:" + peers)
                .setting("initial-advertise-peer-urls", "http://127.0.0.1:" + peers)
                .setting("initial-cluster", "one=http://127.0.0.1:" + peers + ",two=http://127.0.0.1:1");
        Thread starting = new Thread(() -> assertThatThrownBy(first::start).isInstanceOf(ComponentException.class));
        starting.start();
        while (!Files.exists(data) && starting.isAlive()) {
            Thread.onSpinWait();
        }
        starting.interrupt();
        starting.join(TimeUnit.MINUTES.toMillis(2));
        assertThat(starting.isAlive()).isFalse();
        requireFree(clients);
        requireFree(peers);
    }

    private static int freePort() throws Exception {
        try (ServerSocket picked = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return picked.getLocalPort();
        }
    }
}

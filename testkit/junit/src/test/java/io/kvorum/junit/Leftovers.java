package io.kvorum.junit;

import io.kvorum.testing.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What was there before tests, to find what they have left. */
final class Leftovers {
    private final Set<Thread> threads = Thread.getAllStackTraces().keySet();
    private final Set<Path> files = files();

    /**
     * Threads may take a moment to end.
     *
     * @param endpoints of servers that have ended, with commas
     */
    void assertNone(Collection<String> endpoints) {
        Set<Path> left = files();
        left.removeAll(files);
        Await.until(() -> "the end of " + left, () -> left.stream().noneMatch(Files::exists));
        endpoints.stream().flatMap(all -> Stream.of(all.split(","))).forEach(Leftovers::assertFree);
        Await.until(() -> "the end of " + newThreads(), () -> newThreads().isEmpty());
    }

    private static void assertFree(String endpoint) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress("127.0.0.1", URI.create(endpoint).getPort()));
        } catch (IOException taken) {
            throw new AssertionError(endpoint + " is still taken", taken);
        }
    }

    /** Without the pools that JUnit and the JDK keep. */
    private List<String> newThreads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> !threads.contains(thread) && !isBufferCleaner(thread))
                .map(Thread::getName)
                .filter(name -> !name.matches("ForkJoinPool.*|CompletableFutureDelayScheduler"))
                .toList();
    }

    /** Java 27 starts this thread with the first direct buffer, and gives it no telling name. */
    private static boolean isBufferCleaner(Thread thread) {
        return Stream.of(thread.getStackTrace())
                .anyMatch(frame -> frame.getClassName().startsWith("java.nio.BufferCleaner"));
    }

    /** Only those of this JVM: another one may keep its own for any length of time. */
    private static Set<Path> files() {
        String own = "kvorum-(cluster|test)-" + ProcessHandle.current().pid() + "-.*";
        try (Stream<Path> all = Files.list(Path.of(System.getProperty("java.io.tmpdir")))) {
            return all.filter(path -> path.getFileName().toString().matches(own))
                    .collect(Collectors.toSet());
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}

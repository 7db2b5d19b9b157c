package io.kvorum.benchmarks.embedded;

import io.kvorum.server.Kvorum;
import java.nio.file.Path;

/** Starts a member in the directory that its argument names, and makes one put. */
public final class EmbeddedStart {
    /** Printed after the put. */
    public static final String DONE = "the put has succeeded";

    private EmbeddedStart() {}

    public static void main(String[] arguments) throws InterruptedException {
        try (Kvorum server =
                Kvorum.embedded().dataDirectory(Path.of(arguments[0])).port(0).start()) {
            server.client().put("key", "value");
            System.out.println(DONE);
            Thread.currentThread().join(); // until it is terminated
        }
    }
}

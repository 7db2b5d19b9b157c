package io.kvorum.benchmarks.server;

/** A server, running or not, with the name under which its results appear. */
public interface Named {
    String name();
}

package io.kvorum.benchmarks.interfaces;

/** The two inputs of each operation. */
public enum Size {
    SMALL,
    LARGE
}

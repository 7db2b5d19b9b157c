package io.kvorum.junit;

/** Which tests share a cluster. */
public enum Lifetime {
    /** Each test gets its own cluster. */
    TEST,
    /** The tests of a class and of its nested classes share a cluster. */
    CLASS,
    /** All tests of a run that have the same configuration share a cluster. */
    RUN
}

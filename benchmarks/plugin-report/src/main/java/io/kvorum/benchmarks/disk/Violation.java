package io.kvorum.benchmarks.disk;

/** A fault of the member under test, as opposed to a failure of the check itself. The message is a clause without a full stop. */
final class Violation extends Exception {
    Violation(String message) {
        super(message);
    }
}

package io.kvorum.engine.election;

import com.google.protobuf.ByteString;
import java.util.HashMap;
import java.util.Map;

/** Counts this member's waiting calls for each key, because calls with the same name and lease share one. Thread-safe. */
final class SharedKeys {
    private record Calls(int waiting, boolean won) {}

    private final Map<ByteString, Calls> byKey = new HashMap<>();

    synchronized void add(ByteString key) {
        byKey.merge(key, new Calls(1, false), (calls, added) -> new Calls(calls.waiting() + 1, calls.won()));
    }

    /** Ends a call, and returns whether another one still waits with its key or has won with it. */
    synchronized boolean remove(ByteString key, boolean won) {
        Calls calls = byKey.remove(key);
        if (calls.waiting() > 1) {
            byKey.put(key, new Calls(calls.waiting() - 1, calls.won() || won));
        }
        return calls.waiting() > 1 || calls.won();
    }
}

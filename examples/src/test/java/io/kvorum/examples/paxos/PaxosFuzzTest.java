package io.kvorum.examples.paxos;

import io.kvorum.simulation.fuzz.ProtocolFuzzer;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the protocol alone through millions of steps, with faults aimed at its elections and commits. */
@Tag("slow")
final class PaxosFuzzTest {
    @Test
    void theProtocolIsSafeAndRecovers() {
        ProtocolFuzzer.of(new PaxosPlugin.Factory(), Map.of()).orElseThrow().verify(Path.of("target"));
    }
}

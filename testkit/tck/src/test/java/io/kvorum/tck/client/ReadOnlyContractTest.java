package io.kvorum.tck.client;

import org.junit.jupiter.api.Tag;

/** A protocol that has connections, streams and large values, but cannot write. */
@Tag("deep")
class ReadOnlyContractTest extends InProcessContractTest {
    @Override
    protected boolean hasPut() {
        return false;
    }
}

package io.kvorum.tck.client;

import org.junit.jupiter.api.Tag;

/** A protocol whose values are too small to fill a connection, one at a time. */
@Tag("deep")
class SmallValuesContractTest extends InProcessContractTest {
    @Override
    protected int valueBytesMax() {
        return 1024;
    }
}

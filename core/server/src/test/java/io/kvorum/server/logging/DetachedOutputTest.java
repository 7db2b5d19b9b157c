package io.kvorum.server.logging;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class DetachedOutputTest {
    private static final int LINE_BYTES = 1024;

    @Test
    void aBlockedOutputDropsLinesAndReportsHowMany() {
        CompletableFuture<Void> readerReturns = new CompletableFuture<>();
        CompletableFuture<Long> reported = new CompletableFuture<>();
        AtomicLong dropped = new AtomicLong();
        ByteArrayOutputStream pipe = new ByteArrayOutputStream() {
            @Override
            public synchronized void write(byte[] bytes, int offset, int length) {
                readerReturns.join();
                super.write(bytes, offset, length);
            }
        };
        try (DetachedOutput output = new DetachedOutput(pipe, dropped::incrementAndGet, reported::complete)) {
            for (int i = 0; i < DetachedOutput.BYTES_MAX / LINE_BYTES + 50; i++) {
                output.write(new byte[LINE_BYTES], 0, LINE_BYTES);
            }
            assertThat(dropped).hasValue(50);

            readerReturns.complete(null);

            assertThat(reported.join()).isEqualTo(50);
            assertThat(pipe.size()).isEqualTo(DetachedOutput.BYTES_MAX);
        }
    }
}

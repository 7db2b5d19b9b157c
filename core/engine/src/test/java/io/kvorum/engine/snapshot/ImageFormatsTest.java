package io.kvorum.engine.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.StringValue;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.peer.PeerCallException;
import io.kvorum.spi.peer.PeerCallException.Outcome;
import io.kvorum.spi.peer.PeerChannel;
import io.kvorum.spi.peer.PeerReceiver;
import io.kvorum.spi.peer.PeerTarget;
import io.kvorum.spi.storage.LoadedRows;
import io.kvorum.spi.storage.SortedRows;
import io.kvorum.spi.storage.StorageImage;
import io.kvorum.spi.storage.StorageImages;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.tck.sim.SimulatedRuntime;
import io.kvorum.tck.sim.Simulation;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ImageFormatsTest {
    @ParameterizedTest
    @CsvSource({
        "UNREACHABLE, 0, 2 mine, true",
        "UNREACHABLE, 0, mine, false",
        "UNREACHABLE, 0, 2 other, false",
        "UNREACHABLE, 10, 2 mine, true",
        "UNREACHABLE, 1000000, 2 mine, false",
        "REFUSED, 1, 2 mine, false",
        "UNKNOWN, 1, 2 mine, false"
    })
    void onlyAnUnreachableMemberIsAskedAgainForAFewSeconds(
            Outcome outcome, int failures, String format, boolean expected) {
        Simulation simulation = new Simulation(1);
        SimulatedRuntime runtime = new SimulatedRuntime(simulation, "n", Path.of("n"));
        ImageFormats formats = new ImageFormats(
                new OnlyFormat("mine"), new Follower(outcome, failures, format), runtime, runtime.lane("send", 4));

        CompletionStage<Boolean> shared = formats.isSharedWith(new MemberId(2));
        simulation.runFor(Duration.ofSeconds(10));

        assertThat(shared).isCompletedWithValue(expected);
    }

    /** Fails the first calls, and then responds with its format. */
    private static final class Follower implements PeerChannel {
        private final Outcome outcome;
        private final String format;
        private int failures;

        Follower(Outcome outcome, int failures, String format) {
            this.outcome = outcome;
            this.failures = failures;
            this.format = format;
        }

        @Override
        public CompletionStage<Bytes> call(PeerTarget to, Bytes request, Duration timeout) {
            return failures-- > 0
                    ? CompletableFuture.failedFuture(new PeerCallException(outcome, "no response"))
                    : CompletableFuture.completedFuture(
                            Bytes.wrap(StringValue.of(format).toByteArray()));
        }

        @Override
        public void send(MemberId to, Urgency urgency, Bytes head, Bytes... shared) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void receive(PeerReceiver receiver) {
            throw new UnsupportedOperationException();
        }
    }

    private record OnlyFormat(String format) implements StorageImages {
        @Override
        public StorageImage open() {
            throw new UnsupportedOperationException();
        }

        @Override
        public LoadedRows load(InputStream image, Function<SortedRows, WriteBatch> reader) {
            throw new UnsupportedOperationException();
        }
    }
}

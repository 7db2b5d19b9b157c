package io.kvorum.client.http2;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.kvorum.api.error.Retry;
import io.kvorum.client.error.EtcdException;
import io.kvorum.formats.Frames;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What a connection does about a server that says nothing. */
@Timeout(60)
class SilenceTest {
    private static final Duration SOON = Duration.ofNanos(1);
    private static final Duration NEVER = Duration.ofDays(1);

    @Test
    void aServerThatDoesNotAnswerPingsIsGivenUp() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Socket client = new Socket(InetAddress.getLoopbackAddress(), server.getLocalPort());
                Socket accepted = server.accept()) {
            accepted.getOutputStream().write(new byte[] {0, 0, 0, Frames.SETTINGS, 0, 0, 0, 0, 0});
            try (Http2Connection connection = new Http2Connection(client, client, "it", "localhost", false)) {
                connection.tend(SOON, SOON);
                assertThat(connection.usable()).as("nobody waits").isTrue();

                Http2Stream stream = connection.open("a/B", Map.of(), Deadline.NEVER);
                stream.send(new byte[0], true, Deadline.NEVER);
                connection.tend(SOON, NEVER);
                connection.tend(SOON, NEVER);
                assertThat(connection.usable()).as("it was pinged").isTrue();
                connection.tend(SOON, SOON);

                EtcdException lost =
                        catchThrowableOfType(EtcdException.class, () -> stream.next(Deadline.NEVER, Integer.MAX_VALUE));
                assertThat(lost.text()).contains("did not respond to a keepalive ping");
                assertThat(lost.retry()).isEqualTo(Retry.UNKNOWN_OUTCOME);
            }
        }
    }

    @Test
    void thatAlsoHoldsIfEveryCallTimesOutBeforeThePingDoes() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Socket client = new Socket(InetAddress.getLoopbackAddress(), server.getLocalPort());
                Socket accepted = server.accept()) {
            accepted.getOutputStream().write(new byte[] {0, 0, 0, Frames.SETTINGS, 0, 0, 0, 0, 0});
            try (Http2Connection connection = new Http2Connection(client, client, "it", "localhost", false)) {
                for (int call = 0; call < 2; call++) {
                    try (Http2Stream abandoned = connection.open("a/B", Map.of(), Deadline.NEVER)) {
                        connection.tend(SOON, SOON);
                    }
                }
                assertThat(connection.usable()).isFalse();
            }
        }
    }
}

package io.kvorum.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
final class PeerProxyTest {
    /** Linux gives the same local port to connections with different destinations. */
    @Test
    void cutsAProcessWhoseLocalPortAnotherProcessAlsoUses(@TempDir Path directory) throws IOException {
        AtomicInteger forwarded = new AtomicInteger();
        try (TcpProxy member = new TcpProxy(0, connection -> {
                    while (connection.client().getInputStream().read() >= 0) {
                        forwarded.incrementAndGet();
                    }
                });
                PeerProxy first = new PeerProxy(0, member.port());
                PeerProxy second = new PeerProxy(0, member.port());
                Socket own = Echo.connect(0, first.port());
                ChildProcess child = startEcho(directory, own.getLocalPort(), second.port())) {
            Await.until(child::log, () -> member.connections().size() == 2);
            first.cut(ProcessHandle.current().pid());
            second.cut(child.pid());

            own.getOutputStream().write(1);
            Await.until(child::log, () -> first.swallowed() + forwarded.get() > 0);
            for (TcpProxy.Connection connection : member.connections()) {
                connection.client().getOutputStream().write(1);
            }
            Await.until(child::log, () -> second.swallowed() + forwarded.get() > 0);

            assertThat(forwarded).hasValue(0);
        }
    }

    private static ChildProcess startEcho(Path directory, int localPort, int port) {
        List<String> command = List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                Echo.class.getName(),
                String.valueOf(localPort),
                String.valueOf(port));
        return ChildProcess.start(command, directory, directory.resolve("echo.log"), Map.of());
    }

    /** Connects from a given local port, and sends back what it receives. */
    static final class Echo {
        private Echo() {}

        public static void main(String[] ports) throws IOException {
            try (Socket socket = connect(Integer.parseInt(ports[0]), Integer.parseInt(ports[1]))) {
                socket.getInputStream().transferTo(socket.getOutputStream());
            }
        }

        static Socket connect(int localPort, int port) throws IOException {
            Socket socket = new Socket();
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), localPort));
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            return socket;
        }
    }
}

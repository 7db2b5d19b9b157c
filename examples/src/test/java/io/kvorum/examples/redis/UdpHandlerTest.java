package io.kvorum.examples.redis;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.spi.client.ClientTransport;
import io.kvorum.spi.client.ListenUrls;
import io.kvorum.tck.ThreadedRuntime;
import io.kvorum.tck.client.FixedClientContext;
import io.kvorum.tck.client.ScriptedServices;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class UdpHandlerTest {
    @Test
    void onlyAGetIsAnsweredAndALargeValueIsRefused(@TempDir Path directory) throws IOException {
        ScriptedServices services = new ScriptedServices();
        services.onRange((request, reply) ->
                reply.complete(ScriptedServices.found("k", "x".repeat(UdpHandler.VALUE_BYTES_MAX + 1))));
        ListenUrls urls = ListenUrls.datagramSetting("urls", "redis", 0).parse("redis://127.0.0.1:0");
        String refusal = "-ERR the value is too large for UDP\r\n";
        try (var runtime = new ThreadedRuntime(directory);
                var context = new FixedClientContext(runtime, List.of(), 1024);
                ClientTransport transport = context.listenForDatagrams(urls, UdpHandler::new);
                var client = new DatagramSocket()) {
            transport.bind();
            transport.serve(services.builder().build());
            client.setSoTimeout(60_000);
            client.connect(new InetSocketAddress(
                    "127.0.0.1", URI.create(transport.boundUrls().get(0)).getPort()));
            // The socket's datagrams are handled in order, so a response to an earlier one would arrive first.
            for (String text :
                    List.of(refusal, "$1\r\nx\r\n", "*1\r\n$4\r\nPING\r\n", "*2\r\n$3\r\nGET\r\n$1\r\nk\r\n")) {
                client.send(new DatagramPacket(text.getBytes(ISO_8859_1), text.length()));
            }
            DatagramPacket response = new DatagramPacket(new byte[100], 100);
            client.receive(response);

            assertThat(new String(response.getData(), 0, response.getLength(), ISO_8859_1))
                    .isEqualTo(refusal);
        }
    }
}

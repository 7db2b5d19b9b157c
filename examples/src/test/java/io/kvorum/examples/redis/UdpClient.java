package io.kvorum.examples.redis;

// region page
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.StatusCode;
import io.kvorum.tck.client.TransportClient;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.URI;

/** The contract kit's client for {@code GET} over UDP. */
final class UdpClient implements TransportClient {
    private final DatagramSocket socket = new DatagramSocket();

    UdpClient(URI url) throws IOException {
        socket.connect(new InetSocketAddress(url.getHost(), url.getPort()));
    }

    @Override
    public void put(String key, String value) {
        throw new UnsupportedOperationException("the protocol has no put");
    }

    @Override
    public void get(String key) throws IOException {
        byte[] request = ("*2\r\n$3\r\nGET\r\n$" + key.length() + "\r\n" + key + "\r\n").getBytes(ISO_8859_1);
        socket.send(new DatagramPacket(request, request.length));
    }

    @Override
    public String read() throws IOException {
        DatagramPacket response = new DatagramPacket(new byte[65_535], 65_535);
        socket.receive(response);
        String[] lines = new String(response.getData(), 0, response.getLength(), ISO_8859_1).split("\r\n");
        if (lines[0].startsWith("-ERR ")) {
            throw KvorumException.withText(StatusCode.UNKNOWN, lines[0].substring("-ERR ".length()));
        }
        return lines.length > 1 ? lines[1] : "";
    }

    @Override
    public void close() {
        socket.close();
    }
}
// endregion

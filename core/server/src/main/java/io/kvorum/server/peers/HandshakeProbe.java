package io.kvorum.server.peers;

import io.kvorum.formats.ServerUrl;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import org.slf4j.LoggerFactory;

/** Begins a TLS handshake with the member's own peer listener, so that a transport takes its identity. */
final class HandshakeProbe {
    private static final int TIMEOUT_MILLISECONDS = 5_000;

    private HandshakeProbe() {}

    static byte[] clientHello() {
        try {
            SSLContext tls = SSLContext.getInstance("TLS");
            tls.init(null, new TrustManager[0], null);
            SSLEngine client = tls.createSSLEngine();
            client.setUseClientMode(true);
            ByteBuffer hello = ByteBuffer.allocate(client.getSession().getPacketBufferSize());
            return Arrays.copyOf(
                    hello.array(), client.wrap(ByteBuffer.allocate(0), hello).bytesProduced());
        } catch (GeneralSecurityException | IOException noTls) {
            return new byte[0]; // Most transports need only the connection.
        }
    }

    /** Returns when the listener has responded or closed the connection. The end of the stream makes one without TLS close it at once. */
    static void send(byte[] hello, ServerUrl url) {
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            InetAddress host = InetAddress.getByName(url.host());
            socket.connect(
                    new InetSocketAddress(
                            host.isAnyLocalAddress() ? InetAddress.getLoopbackAddress() : host, url.port()),
                    TIMEOUT_MILLISECONDS);
            socket.setSoTimeout(TIMEOUT_MILLISECONDS);
            socket.getOutputStream().write(hello);
            socket.shutdownOutput();
            socket.getInputStream().read();
        } catch (IOException failure) {
            LoggerFactory.getLogger(HandshakeProbe.class).debug("no TLS handshake with the peer listener", failure);
        }
    }
}

package io.kvorum.transport.netty;

import io.kvorum.spi.ComponentException;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;

/** The file of a Unix socket, which stays behind when its server is killed. */
final class SocketFile {
    private SocketFile() {}

    /**
     * Makes room for a new socket.
     *
     * @throws ComponentException if somebody listens there, or it is no socket
     */
    static void clear(String url, UnixDomainSocketAddress address) {
        Path file = address.getPath();
        try {
            if (!Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
                return;
            }
            if (!Files.readAttributes(file, BasicFileAttributes.class).isOther()) {
                throw new ComponentException("cannot listen on " + url
                        + ": a file that is not a socket exists at this path; remove it or choose another path");
            }
            if (isServed(address)) {
                throw new ComponentException("cannot listen on " + url + ": the address is in use");
            }
            Files.delete(file);
        } catch (IOException failure) {
            throw new ComponentException("cannot listen on " + url + ": " + failure, failure);
        }
    }

    private static boolean isServed(UnixDomainSocketAddress address) {
        try (SocketChannel probe = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            return probe.connect(address);
        } catch (IOException refused) {
            return false;
        }
    }

    /** Removes the file after the socket was closed. */
    static void remove(UnixDomainSocketAddress address) {
        try {
            Files.deleteIfExists(address.getPath());
        } catch (IOException left) {
            // The next start clears it away.
        }
    }
}

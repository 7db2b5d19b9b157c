package io.kvorum.examples.dns;

import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.StatusCode;
import io.kvorum.tck.client.TransportClient;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.Channels;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SocketChannel;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.TXTRecord;
import org.xbill.DNS.Type;

/** The contract kit's client. It reads a value as a TXT record. */
final class DnsClient implements TransportClient {
    private final boolean tcp;
    private final ByteChannel socket;

    DnsClient(URI url, boolean tcp) throws IOException {
        InetSocketAddress server = new InetSocketAddress(url.getHost(), url.getPort());
        this.tcp = tcp;
        this.socket = tcp ? SocketChannel.open(server) : DatagramChannel.open().connect(server);
    }

    @Override
    public void put(String key, String value) {
        throw new UnsupportedOperationException("the protocol has no put");
    }

    @Override
    public void get(String key) throws IOException {
        byte[] query = Message.newQuery(Record.newRecord(Name.fromString(key, DnsRecords.ZONE), Type.TXT, DClass.IN))
                .toWire();
        ByteBuffer framed = ByteBuffer.allocate(2 + query.length)
                .putChar((char) query.length)
                .put(query);
        socket.write(framed.position(tcp ? 0 : 2));
    }

    @Override
    public String read() throws IOException {
        Message response = new Message(receive());
        if (response.getRcode() != Rcode.NOERROR && response.getRcode() != Rcode.NXDOMAIN) {
            throw KvorumException.withText(StatusCode.UNKNOWN, Rcode.string(response.getRcode()));
        }
        return response.getSection(Section.ANSWER).stream()
                .map(record -> ((TXTRecord) record).getStrings().get(0))
                .findFirst()
                .orElse("");
    }

    private ByteBuffer receive() throws IOException {
        if (tcp) {
            DataInputStream in = new DataInputStream(Channels.newInputStream(socket));
            return ByteBuffer.wrap(in.readNBytes(in.readUnsignedShort()));
        }
        ByteBuffer datagram = ByteBuffer.allocate(Message.MAXLENGTH);
        socket.read(datagram);
        return datagram.flip();
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}

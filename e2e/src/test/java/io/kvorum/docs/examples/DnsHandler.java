package io.kvorum.docs.examples;

import io.kvorum.api.Kv;
import io.kvorum.api.answer.RangeAnswer;
import io.kvorum.api.answer.Rows;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.StatusCode;
import io.kvorum.spi.client.Connection;
import io.kvorum.spi.client.ConnectionHandler;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Header;
import org.xbill.DNS.Message;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;

// region page
/** Answers the query in one datagram, or the queries of one TCP connection. */
final class DnsHandler implements ConnectionHandler {
    private static final int UDP_BYTES_MAX = 512;
    private final Connection connection;
    private final boolean tcp;
    private Message response;

    DnsHandler(Connection connection, boolean tcp) {
        this.connection = connection;
        this.tcp = tcp;
        connection.useOwnIdentity();
    }

    @Override
    public void onBytes(ByteBuffer input) {
        // On TCP, two bytes with the length precede each message.
        if (tcp && (input.remaining() < 2 || input.remaining() - 2 < input.getChar(input.position()))) {
            return;
        }
        byte[] query = new byte[tcp ? input.getChar() : input.remaining()];
        input.get(query);
        try {
            Header header = new Header(query);
            if (header.getFlag(Flags.QR) || header.getCount(Section.QUESTION) != 1) {
                connection.close(); // Answering a response could start an endless exchange with another server.
            } else {
                answer(
                        header,
                        Record.fromWire(Arrays.copyOfRange(query, Header.LENGTH, query.length), Section.QUESTION));
            }
        } catch (IOException malformed) {
            connection.close();
        }
    }

    private void answer(Header query, Record question) {
        response = new Message(query.getID());
        response.getHeader().setFlag(Flags.QR);
        response.getHeader().setOpcode(query.getOpcode());
        if (query.getFlag(Flags.RD)) {
            response.getHeader().setFlag(Flags.RD);
        }
        response.addRecord(question, Section.QUESTION);
        if (query.getOpcode() != Opcode.QUERY) {
            send(Rcode.NOTIMP);
        } else if (question.getDClass() != DClass.IN || !question.getName().subdomain(DnsRecords.ZONE)) {
            send(Rcode.REFUSED);
        } else {
            Kv kv = connection.service(Kv.class);
            connection.call(kv::range, DnsRecords.keysOf(question.getName()), found -> answer(question, found));
        }
    }

    private void answer(Record question, RangeAnswer found) {
        if (found.more()) {
            send(Rcode.SERVFAIL);
            return;
        }
        found.rows().stream()
                .flatMap(row -> DnsRecords.parse(question.getName(), Rows.value(row)).stream())
                .filter(record -> record.getType() == question.getType())
                .forEach(record -> response.addRecord(record, Section.ANSWER));
        response.getHeader().setFlag(Flags.AA);
        send(found.count() == 0 ? Rcode.NXDOMAIN : Rcode.NOERROR);
    }

    @Override
    public void onError(KvorumException error) {
        if (response != null) {
            send(error.status() == StatusCode.PERMISSION_DENIED ? Rcode.REFUSED : Rcode.SERVFAIL);
        }
    }

    private void send(int code) {
        response.getHeader().setRcode(code);
        byte[] bytes = response.toWire(tcp ? Message.MAXLENGTH : UDP_BYTES_MAX); // Sets the TC flag if it truncates.
        response = null;
        if (tcp) {
            connection.write(ByteBuffer.allocate(2).putChar((char) bytes.length).array());
        }
        connection.write(bytes);
    }
}
// endregion

package io.kvorum.examples.dns;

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
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Header;
import org.xbill.DNS.Message;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

// region page
/** Answers the query in one datagram, or the queries of one TCP connection. */
final class DnsHandler implements ConnectionHandler {
    private static final int UDP_BYTES_MAX = 512;
    private final Connection connection;
    private final boolean tcp;

    /** Null between queries. */
    private @Nullable Message response;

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
                byte[] sections = Arrays.copyOfRange(query, Header.LENGTH, query.length);
                answer(header, Record.fromWire(sections, Section.QUESTION), query);
            }
        } catch (IOException malformed) {
            connection.close();
        }
    }

    private void answer(Header query, Record question, byte[] wire) {
        response = new Message(query.getID());
        response.getHeader().setFlag(Flags.QR);
        response.getHeader().setOpcode(query.getOpcode());
        if (query.getFlag(Flags.RD)) {
            response.getHeader().setFlag(Flags.RD);
        }
        response.addRecord(question, Section.QUESTION);
        int edns = query.getCount(Section.ADDITIONAL) == 0 ? Rcode.NOERROR : negotiateEdns(wire);
        if (edns != Rcode.NOERROR) {
            send(edns);
        } else if (query.getOpcode() != Opcode.QUERY) {
            send(Rcode.NOTIMP);
        } else if (question.getDClass() != DClass.IN || !question.getName().subdomain(DnsRecords.ZONE)) {
            send(Rcode.REFUSED);
        } else {
            Kv kv = connection.service(Kv.class);
            connection.call(kv::range, DnsRecords.keysOf(question.getName()), found -> answer(question, found));
        }
    }

    /**
     * Responds to an OPT record with one for EDNS version 0, without options (RFC 6891). Refusing all EDNS would be valid too, but
     * {@code dig} would not retry without it.
     */
    private int negotiateEdns(byte[] query) {
        int code;
        try {
            List<Record> opts = new Message(query)
                    .getSection(Section.ADDITIONAL).stream()
                            .filter(record -> record.getType() == Type.OPT)
                            .toList();
            if (opts.isEmpty()) {
                return Rcode.NOERROR;
            } else if (opts.size() > 1) {
                code = Rcode.FORMERR;
            } else {
                code = ((OPTRecord) opts.get(0)).getVersion() == 0 ? Rcode.NOERROR : Rcode.BADVERS;
            }
        } catch (IOException | IllegalArgumentException malformed) {
            code = Rcode.FORMERR;
        }
        response().addRecord(new OPTRecord(UDP_BYTES_MAX, code >> 4, 0), Section.ADDITIONAL);
        return code;
    }

    private void answer(Record question, RangeAnswer found) {
        if (found.more()) {
            send(Rcode.SERVFAIL);
            return;
        }
        found.rows().stream()
                .flatMap(row -> DnsRecords.parse(question.getName(), Rows.value(row)).stream())
                .filter(record -> record.getType() == question.getType())
                .distinct() // RFC 2181, section 5
                .forEach(record -> response().addRecord(record, Section.ANSWER));
        response().getHeader().setFlag(Flags.AA);
        send(found.count() == 0 ? Rcode.NXDOMAIN : Rcode.NOERROR);
    }

    @Override
    public void onError(KvorumException error) {
        if (response != null) {
            send(error.status() == StatusCode.PERMISSION_DENIED ? Rcode.REFUSED : Rcode.SERVFAIL);
        }
    }

    private Message response() {
        return Objects.requireNonNull(response);
    }

    private void send(int code) {
        response().getHeader().setRcode(code & 0xf); // The OPT record has the higher bits.
        byte[] bytes = response().toWire(tcp ? Message.MAXLENGTH : UDP_BYTES_MAX); // Sets the TC flag if it truncates.
        response = null;
        if (tcp) {
            connection.write(ByteBuffer.allocate(2).putChar((char) bytes.length).array());
        }
        connection.write(bytes);
    }
}
// endregion

package io.kvorum.examples.dns;

import com.google.protobuf.ByteString;
import io.kvorum.api.etcdserverpb.RangeRequest;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.xbill.DNS.Address;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.SRVRecord;
import org.xbill.DNS.TextParseException;
import org.xbill.DNS.Type;

// region page
/** Maps names to keys, and values to records. */
final class DnsRecords {
    static final Name ZONE = Name.fromConstantString("kvorum.internal.");
    static final int VALUE_BYTES_MAX = 255;
    private static final int KEYS_MAX = 1000;
    private static final int TTL_SECONDS = 5;
    private static final Pattern HOST_AND_PORT = Pattern.compile("([\\w.-]+):(\\d{1,5})");

    /** The read is serializable, so that a member without a leader still answers. */
    static RangeRequest keysOf(Name name) {
        StringBuilder path = new StringBuilder("dns");
        for (int label = name.labels() - ZONE.labels() - 1; label >= 0; label--) {
            path.append('/').append(name.getLabelString(label).toLowerCase(Locale.ROOT));
        }
        return RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(path + "/"))
                .setRangeEnd(ByteString.copyFromUtf8(path + "0")) // '0' follows '/'
                .setLimit(KEYS_MAX)
                .setSerializable(true)
                .build();
    }

    static Optional<Record> parse(Name name, ByteString value) {
        if (value.size() > VALUE_BYTES_MAX) {
            return Optional.empty();
        }
        byte[] address = Address.toByteArray(value.toStringUtf8(), Address.IPv4);
        if (address != null) {
            return Optional.of(Record.newRecord(name, Type.A, DClass.IN, TTL_SECONDS, address));
        }
        Matcher server = HOST_AND_PORT.matcher(value.toStringUtf8());
        if (!server.matches()) {
            byte[] text = ByteString.copyFrom(new byte[] {(byte) value.size()})
                    .concat(value)
                    .toByteArray();
            return Optional.of(Record.newRecord(name, Type.TXT, DClass.IN, TTL_SECONDS, text));
        }
        if (Address.isDottedQuad(server.group(1).replaceFirst("\\.$", ""))) {
            return Optional.empty(); // The target of an SRV record must be a name (RFC 2782).
        }
        try {
            Name host = Name.fromString(server.group(1), Name.root);
            return Optional.of(
                    new SRVRecord(name, DClass.IN, TTL_SECONDS, 0, 1, Integer.parseInt(server.group(2)), host));
        } catch (TextParseException | IllegalArgumentException invalidHostOrPort) {
            return Optional.empty();
        }
    }

    private DnsRecords() {}
}
// endregion

package io.kvorum.transport.grpc.http2;

import io.kvorum.api.error.StatusCode;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Encodes response headers with HPACK (RFC 7541). Those of a successful call never change, so they are added to the client's dynamic table
 * and then take only a few bytes. One instance per connection; event loop only.
 */
final class AnswerHeaders {
    private static final HexFormat HEX = HexFormat.of().withUpperCase();
    private static final int OK = 0x88;

    /** The first byte of a literal with a new name: with incremental indexing, and without indexing. */
    private static final int INDEXED = 0x40;

    private static final int NOT_INDEXED = 0;

    private static final String CONTENT_TYPE = "content-type";
    private static final String GRPC = "application/grpc";

    private static final byte[] FIRST_BEGIN = begin(INDEXED);
    private static final byte[] PLAIN_BEGIN = begin(NOT_INDEXED);
    private static final byte[] FIRST_SUCCESS = success(INDEXED);
    private static final byte[] PLAIN_SUCCESS = success(NOT_INDEXED);

    /** The same headers as indexes into the dynamic table, whose newest entry has index 62. */
    private static final byte[] BEGIN_BEFORE_SUCCESS = {(byte) OK, (byte) 0xc0, (byte) 0xbf, (byte) 0xbe};

    private static final byte[] BEGIN = {(byte) OK, (byte) 0xc1, (byte) 0xc0, (byte) 0xbf};
    private static final byte[] SUCCESS = {(byte) 0xbe};

    /** The size of these four headers in the client's dynamic table (RFC 7541, section 4.1). */
    private static final int TABLE_BYTES = 213;

    /** A dynamic table size update to 0, for a client whose table has become too small. */
    private static final int CLEAR_TABLE = 0x20;

    /** A dynamic table size update to {@link #TABLE_BYTES}. */
    private static final byte[] SHRINK_TABLE = {0x3f, (byte) 0xb6, 1};

    private boolean begun;
    private boolean succeeded;
    private boolean plain;
    private byte @Nullable [] tableSizeUpdate;

    private static byte[] begin(int form) {
        ByteArrayOutputStream block = new ByteArrayOutputStream();
        block.write(OK);
        add(block, form, CONTENT_TYPE, GRPC);
        add(block, form, "grpc-encoding", "identity");
        add(block, form, "grpc-accept-encoding", "gzip");
        return block.toByteArray();
    }

    private static byte[] success(int form) {
        ByteArrayOutputStream block = new ByteArrayOutputStream();
        add(block, form, "grpc-status", "0");
        return block.toByteArray();
    }

    private static void add(ByteArrayOutputStream block, int form, String name, String value) {
        block.write(form);
        text(block, name);
        text(block, value);
    }

    private static void text(ByteArrayOutputStream block, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
        int rest = bytes.length;
        if (rest < 0x7f) {
            block.write(rest);
        } else {
            block.write(0x7f);
            for (rest -= 0x7f; rest >= 0x80; rest >>= 7) {
                block.write(rest & 0x7f | 0x80);
            }
            block.write(rest);
        }
        block.writeBytes(bytes);
    }

    /** Applies the client's SETTINGS_HEADER_TABLE_SIZE. */
    void limit(int tableBytes) {
        if (tableBytes >= HeaderTable.BYTES || plain) {
            return;
        }
        plain = tableBytes >= 0 && tableBytes < TABLE_BYTES;
        tableSizeUpdate = plain ? new byte[] {CLEAR_TABLE} : SHRINK_TABLE;
    }

    /** The headers before the first message of a response. */
    byte[] begin(boolean hasRequestId) {
        byte[] block = plain ? PLAIN_BEGIN : !begun ? FIRST_BEGIN : succeeded ? BEGIN : BEGIN_BEFORE_SUCCESS;
        begun = true;
        return complete(block, hasRequestId);
    }

    /** The trailers of a successful call. */
    byte[] success() {
        byte[] block = plain ? PLAIN_SUCCESS : succeeded ? SUCCESS : FIRST_SUCCESS;
        succeeded = true;
        return complete(block, false);
    }

    /** The trailers of a failed call or, if nothing was sent yet, its trailers-only response. */
    byte[] failure(boolean trailersOnly, boolean hasRequestId, StatusCode code, @Nullable String text) {
        ByteArrayOutputStream block = new ByteArrayOutputStream();
        if (trailersOnly) {
            block.write(OK);
            add(block, NOT_INDEXED, CONTENT_TYPE, GRPC);
        }
        add(block, NOT_INDEXED, "grpc-status", Integer.toString(code.number()));
        if (text != null) {
            add(block, NOT_INDEXED, "grpc-message", escaped(text));
        }
        return complete(block.toByteArray(), hasRequestId);
    }

    /** The complete response to a request that is not a valid gRPC call. */
    byte[] refusal(Refusal refusal) {
        ByteArrayOutputStream block = new ByteArrayOutputStream();
        add(block, NOT_INDEXED, ":status", Integer.toString(refusal.httpStatus()));
        add(block, NOT_INDEXED, "grpc-status", Integer.toString(refusal.code().number()));
        add(block, NOT_INDEXED, "grpc-message", escaped(refusal.text()));
        return complete(block.toByteArray(), false);
    }

    /** The headers of an {@link HttpStream}. */
    byte[] of(Iterable<Map.Entry<CharSequence, CharSequence>> headers) {
        ByteArrayOutputStream block = new ByteArrayOutputStream();
        for (Map.Entry<CharSequence, CharSequence> header : headers) {
            add(
                    block,
                    NOT_INDEXED,
                    header.getKey().toString(),
                    header.getValue().toString());
        }
        return complete(block.toByteArray(), false);
    }

    private byte[] complete(byte[] block, boolean hasRequestId) {
        if (tableSizeUpdate == null && !hasRequestId) {
            return block;
        }
        ByteArrayOutputStream longer = new ByteArrayOutputStream();
        if (tableSizeUpdate != null) {
            longer.writeBytes(tableSizeUpdate);
            tableSizeUpdate = null;
        }
        longer.writeBytes(block);
        if (hasRequestId) {
            add(longer, NOT_INDEXED, RequestHeaders.RETRY_ID, "known");
        }
        return longer.toByteArray();
    }

    /** Percent-encodes the bytes that are not printable ASCII, as {@code grpc-message} requires, and spaces at either end, which HTTP/2 forbids. */
    private static String escaped(String text) {
        StringBuilder escaped = new StringBuilder(text.length());
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        for (int i = 0; i < bytes.length; i++) {
            byte unit = bytes[i];
            boolean innerSpace = unit == ' ' && i > 0 && i < bytes.length - 1;
            if (innerSpace || (unit > ' ' && unit <= '~' && unit != '%')) {
                escaped.append((char) unit);
            } else {
                escaped.append('%').append(HEX.toHexDigits(unit));
            }
        }
        return escaped.toString();
    }
}

package io.kvorum.transport.grpc.http2;

import io.kvorum.api.error.StatusCode;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The headers of answers in the form of HTTP/2 (RFC 7541). Those of a call that succeeds are always the same: the client is told to
 * remember them, and then they are a few bytes. One for each connection, on its event loop.
 */
final class AnswerHeaders {
    private static final HexFormat HEX = HexFormat.of().withUpperCase();
    private static final int OK = 0x88;

    /** Begins one that the client remembers, and one that it does not; both with their name. */
    private static final int REMEMBERED = 0x40;

    private static final int FORGOTTEN = 0;

    private static final String CONTENT_TYPE = "content-type";
    private static final String GRPC = "application/grpc";

    private static final byte[] FIRST_BEGIN = begin(REMEMBERED);
    private static final byte[] PLAIN_BEGIN = begin(FORGOTTEN);
    private static final byte[] FIRST_SUCCESS = success(REMEMBERED);
    private static final byte[] PLAIN_SUCCESS = success(FORGOTTEN);

    /** The numbers by which the client knows them: the last one that it was told has 62. */
    private static final byte[] BEGIN_BEFORE_SUCCESS = {(byte) OK, (byte) 0xc0, (byte) 0xbf, (byte) 0xbe};

    private static final byte[] BEGIN = {(byte) OK, (byte) 0xc1, (byte) 0xc0, (byte) 0xbf};
    private static final byte[] SUCCESS = {(byte) 0xbe};

    /** What these four take of the client's table (RFC 7541, section 4.1). */
    private static final int TABLE_BYTES = 213;

    /** Tells the client to forget all, as its table has become too small. */
    private static final int FORGET = 0x20;

    /** Tells it that these four need no more than they have. */
    private static final byte[] NEED_NO_MORE = {0x3f, (byte) 0xb6, 1};

    private boolean begun;
    private boolean succeeded;
    private boolean plain;
    private byte @Nullable [] change;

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

    /** The client says how much it remembers at most. */
    void limit(int tableBytes) {
        if (tableBytes >= HeaderTable.BYTES || plain) {
            return;
        }
        plain = tableBytes >= 0 && tableBytes < TABLE_BYTES;
        change = plain ? new byte[] {FORGET} : NEED_NO_MORE;
    }

    /** Those before the first message of an answer. */
    byte[] begin(boolean idsCount) {
        byte[] block = plain ? PLAIN_BEGIN : !begun ? FIRST_BEGIN : succeeded ? BEGIN : BEGIN_BEFORE_SUCCESS;
        begun = true;
        return complete(block, idsCount);
    }

    /** Those behind the last message. */
    byte[] success() {
        byte[] block = plain ? PLAIN_SUCCESS : succeeded ? SUCCESS : FIRST_SUCCESS;
        succeeded = true;
        return complete(block, false);
    }

    /** Those behind the last message of a call that fails; or all of its answer, if none was sent. */
    byte[] failure(boolean alone, boolean idsCount, StatusCode code, @Nullable String text) {
        ByteArrayOutputStream block = new ByteArrayOutputStream();
        if (alone) {
            block.write(OK);
            add(block, FORGOTTEN, CONTENT_TYPE, GRPC);
        }
        add(block, FORGOTTEN, "grpc-status", Integer.toString(code.number()));
        if (text != null) {
            add(block, FORGOTTEN, "grpc-message", escaped(text));
        }
        return complete(block.toByteArray(), idsCount);
    }

    /** The whole answer to what is no call of gRPC. */
    byte[] refusal(Refusal refusal) {
        ByteArrayOutputStream block = new ByteArrayOutputStream();
        add(block, FORGOTTEN, ":status", Integer.toString(refusal.httpStatus()));
        add(block, FORGOTTEN, "grpc-status", Integer.toString(refusal.code().number()));
        add(block, FORGOTTEN, "grpc-message", escaped(refusal.text()));
        return complete(block.toByteArray(), false);
    }

    /** Those of an {@link HttpStream}. */
    byte[] of(Iterable<Map.Entry<CharSequence, CharSequence>> headers) {
        ByteArrayOutputStream block = new ByteArrayOutputStream();
        for (Map.Entry<CharSequence, CharSequence> header : headers) {
            add(block, FORGOTTEN, header.getKey().toString(), header.getValue().toString());
        }
        return complete(block.toByteArray(), false);
    }

    private byte[] complete(byte[] block, boolean idsCount) {
        if (change == null && !idsCount) {
            return block;
        }
        ByteArrayOutputStream longer = new ByteArrayOutputStream();
        if (change != null) {
            longer.writeBytes(change);
            change = null;
        }
        longer.writeBytes(block);
        if (idsCount) {
            add(longer, FORGOTTEN, RequestHeaders.RETRY_ID, "known");
        }
        return longer.toByteArray();
    }

    /** As gRPC sends texts: what is not printable ASCII by the numbers of its bytes. */
    private static String escaped(String text) {
        StringBuilder escaped = new StringBuilder(text.length());
        for (byte unit : text.getBytes(StandardCharsets.UTF_8)) {
            if (unit >= ' ' && unit <= '~' && unit != '%') {
                escaped.append((char) unit);
            } else {
                escaped.append('%').append(HEX.toHexDigits(unit));
            }
        }
        return escaped.toString();
    }
}

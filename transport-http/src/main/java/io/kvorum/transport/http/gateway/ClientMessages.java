package io.kvorum.transport.http.gateway;

import com.google.protobuf.Message;
import io.kvorum.api.CallMemory;
import io.kvorum.api.ClientStream;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.StatusCode;
import io.kvorum.transport.http.exchange.HttpExchange;
import io.kvorum.transport.http.json.JsonSyntaxException;
import io.kvorum.transport.http.json.ObjectEnds;
import io.kvorum.transport.netty.UnreadBytes;
import io.netty.buffer.ByteBuf;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * What the client of a stream says: objects one after the other, each handled as soon as it is there (H51). Event loop only.
 */
final class ClientMessages<Q extends Message> {
    /** An object up to this length costs the client's account nothing; most are shorter. */
    private static final int FREE_BYTES = 8 * 1024;

    /** More than a client may still send over HTTP/2 after reading was paused. */
    private static final int UNREAD_BYTES = 4 << 20;

    private final Function<byte[], List<Q>> reader;
    private final ClientStream<Q> client;
    private final Consumer<KvorumException> refusal;
    private final HttpExchange exchange;
    private final CallMemory memory;
    private final UnreadBytes unread;
    private final int bytesMax;
    private final ObjectEnds ends;
    private byte[] begun = {};
    private int length;
    private long taken;
    private boolean bodyEnded;
    private boolean paused;
    private boolean over;

    /**
     * @param reader makes a message of an object, and none of blanks
     * @param refusal is told why the stream ends, if what the client says is no such object
     * @param bytesMax longest object that is read
     */
    ClientMessages(
            ObjectEnds ends,
            Function<byte[], List<Q>> reader,
            ClientStream<Q> client,
            Consumer<KvorumException> refusal,
            HttpExchange exchange,
            int bytesMax) {
        this.ends = ends;
        this.reader = reader;
        this.client = client;
        this.refusal = refusal;
        this.exchange = exchange;
        this.memory = exchange.memory();
        this.unread = new UnreadBytes(exchange.memory(), Math.max(bytesMax, UNREAD_BYTES));
        this.bytesMax = bytesMax;
    }

    /** @param last whether the client says no more */
    void read(ByteBuf part, boolean last) {
        bodyEnded = last;
        advance(() -> {
            if (unread.isEmpty()) {
                parse(part);
            }
            if (!unread.add(part)) {
                throw outOfMemory();
            }
        });
    }

    /** The stream may have demand again. */
    void resume() {
        advance(() -> unread.drain(this::parse));
    }

    /** The stream has ended: the rest of the body is discarded. */
    void close() {
        over = true;
        forget();
        unread.clear();
        pause(false);
    }

    private void parse(ByteBuf part) {
        while (part.isReadable() && client.hasDemand()) {
            int end = ends.next(part);
            append(part, end < 0 ? part.readableBytes() : end);
            if (end >= 0) {
                handle();
            }
        }
    }

    private void pause(boolean now) {
        // Repeated for every part, because the listener switches reading on after it has passed on the first bytes of a
        // connection.
        if (paused || now) {
            paused = now;
            exchange.pauseBody(now);
        }
    }

    private static KvorumException outOfMemory() {
        return ErrorCode.TOO_MANY_REQUESTS.exception().deliveredAs(StatusCode.RESOURCE_EXHAUSTED);
    }

    private void advance(Runnable reading) {
        if (over) {
            return;
        }
        try {
            reading.run();
            pause(!unread.isEmpty());
            if (bodyEnded && unread.isEmpty()) {
                over = true;
                handle();
                client.halfClose();
            }
        } catch (JsonSyntaxException malformed) {
            end(KvorumException.withText(StatusCode.INVALID_ARGUMENT, malformed.getMessage()));
        } catch (KvorumException refused) {
            end(refused);
        }
    }

    private void append(ByteBuf part, int bytes) {
        int needed = length + bytes;
        if (needed > bytesMax) {
            throw KvorumException.messageTooLarge(needed, bytesMax);
        }
        if (needed > begun.length) {
            int room = Math.min(bytesMax, Math.max(needed, 2 * begun.length));
            if (room > FREE_BYTES) {
                if (!memory.take(room - taken)) {
                    throw outOfMemory();
                }
                taken = room;
            }
            begun = Arrays.copyOf(begun, room);
        }
        part.readBytes(begun, length, bytes);
        length = needed;
    }

    private void handle() {
        List<Q> messages = reader.apply(Arrays.copyOf(begun, length));
        forget();
        messages.forEach(client::request);
    }

    private void forget() {
        length = 0;
        if (taken > 0) {
            memory.give(taken);
            taken = 0;
            begun = new byte[0];
        }
    }

    private void end(KvorumException reason) {
        close();
        refusal.accept(reason);
    }
}

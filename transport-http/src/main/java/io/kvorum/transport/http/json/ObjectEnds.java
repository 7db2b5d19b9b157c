package io.kvorum.transport.http.json;

import com.google.protobuf.Descriptors.Descriptor;
import io.netty.buffer.ByteBuf;

/**
 * Finds where objects end in a text that arrives in parts. Whether it is JSON at all is for {@link MessageReader} to say: what
 * cannot be the beginning of an object ends at once, so that it is refused. One thread.
 */
public final class ObjectEnds {
    /** A well-known type may be any JSON value. A number or a literal ends at the next white space. */
    private final boolean anyValue;

    private boolean inScalar;
    private int depth;
    private boolean inString;
    private boolean escaped;

    public ObjectEnds(Descriptor message) {
        anyValue = WellKnownType.of(message) != WellKnownType.NONE;
    }

    /** How many of the readable bytes belong to the object that has begun, up to its end; -1 if that is not among them. */
    public int next(ByteBuf part) {
        for (int i = part.readerIndex(); i < part.writerIndex(); i++) {
            if (isEnd(part.getByte(i))) {
                depth = 0;
                inScalar = false;
                return i + 1 - part.readerIndex();
            }
        }
        return -1;
    }

    private boolean isEnd(byte next) {
        if (inString) {
            inString = escaped || next != '"';
            escaped = !escaped && next == '\\';
            return !inString && depth == 0;
        }
        return switch (next) {
            case ' ', '\t', '\r', '\n' -> inScalar;
            case '[' -> {
                depth += anyValue ? 1 : 0;
                yield depth == 0;
            }
            case ']' -> {
                depth -= anyValue ? 1 : 0;
                yield depth <= 0;
            }
            case '{' -> {
                depth++;
                yield false;
            }
            case '}' -> --depth <= 0;
            case '"' -> {
                inString = depth > 0 || anyValue;
                yield !inString;
            }
            default -> {
                inScalar = depth == 0;
                yield inScalar && !anyValue;
            }
        };
    }
}

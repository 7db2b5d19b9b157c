package io.kvorum.transport.http.v2.document;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.StreamWriteConstraints;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import io.netty.buffer.ByteBuf;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;

/** JSON that goes to one buffer after the other. One thread. */
public final class JsonParts {
    static final JsonFactory JSON = new JsonFactoryBuilder()
            .characterEscapes(new GoEscapes())
            .enable(JsonWriteFeature.COMBINE_UNICODE_SURROGATES_IN_UTF8)
            // A v2 directory takes two levels, and the length of a path limits the depth.
            .streamWriteConstraints(StreamWriteConstraints.builder()
                    .maxNestingDepth(Integer.MAX_VALUE)
                    .build())
            .build();

    private final JsonGenerator generator;
    private ByteBuf part;

    public JsonParts() {
        try {
            generator = JSON.createGenerator(new OutputStream() {
                @Override
                public void write(int next) {
                    part.writeByte(next);
                }

                @Override
                public void write(byte[] bytes, int offset, int length) {
                    part.writeBytes(bytes, offset, length);
                }
            });
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    /** Writes there from now on; whoever wants the whole of it flushes the generator. */
    public JsonGenerator to(ByteBuf newPart) {
        part = newPart;
        return generator;
    }

    /** Appends the text, escaped but without quotes, to a string that the caller has opened. */
    public void append(String text) throws IOException {
        ByteArrayOutputStream quoted = new ByteArrayOutputStream(text.length() + 2);
        try (JsonGenerator json = JSON.createGenerator(quoted)) {
            // Jackson reads an array several times faster than a string.
            json.writeString(text.toCharArray(), 0, text.length());
        }
        generator.flush();
        part.writeBytes(quoted.toByteArray(), 1, quoted.size() - 2);
    }

    /** Bytes of the present part, those that are not flushed yet included. */
    public int written() {
        return part.readableBytes() + generator.getOutputBuffered();
    }
}

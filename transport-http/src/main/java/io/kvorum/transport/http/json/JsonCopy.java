package io.kvorum.transport.http.json;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.io.StringWriter;

/** Copies one JSON value out of a parser, for a reader that needs to see it whole. */
final class JsonCopy {
    private JsonCopy() {}

    /** Inspects the parser's current token. */
    interface Inspector {
        /** Called for each token; {@code nesting} counts the value's objects and arrays that enclose it. */
        void inspect(JsonToken token, int nesting) throws IOException;
    }

    /** Begins at the first token of the value, and ends at its last. */
    static String of(JsonParser in, Inspector inspector) throws IOException {
        StringWriter text = new StringWriter();
        try (JsonGenerator out = MessageReader.JSON.createGenerator(text)) {
            int nesting = 0;
            for (JsonToken token = in.currentToken(); ; token = in.nextToken()) {
                nesting -= token.isStructEnd() ? 1 : 0;
                inspector.inspect(token, nesting);
                nesting += token.isStructStart() ? 1 : 0;
                if (token.isNumeric()) {
                    out.writeNumber(in.getText()); // A conversion could lose digits.
                } else {
                    out.copyCurrentEvent(in);
                }
                if (nesting == 0) {
                    break;
                }
            }
        }
        return text.toString();
    }
}

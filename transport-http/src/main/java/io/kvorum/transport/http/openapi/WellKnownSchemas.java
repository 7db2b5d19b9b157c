package io.kvorum.transport.http.openapi;

import com.fasterxml.jackson.core.JsonGenerator;
import io.kvorum.transport.http.json.WellKnownType;
import java.io.IOException;

/** The schemas of the well-known types whose JSON does not follow from their fields. */
final class WellKnownSchemas {
    private WellKnownSchemas() {}

    /** Writes the members of the schema. */
    static void write(JsonGenerator out, WellKnownType type) throws IOException {
        switch (type) {
            case VALUE -> {} // An empty schema admits every value.
            case STRUCT -> out.writeStringField("type", "object");
            case LIST_VALUE -> {
                out.writeStringField("type", "array");
                out.writeObjectFieldStart("items");
                out.writeEndObject();
            }
            case TIMESTAMP -> {
                out.writeStringField("type", "string");
                out.writeStringField("format", "date-time");
            }
            case DURATION -> {
                out.writeStringField("type", "string");
                out.writeStringField("pattern", "^-?[0-9]+(\\.[0-9]{1,9})?s$");
            }
            case FIELD_MASK -> out.writeStringField("type", "string");
            case ANY -> {
                out.writeStringField("type", "object");
                out.writeObjectFieldStart("properties");
                out.writeObjectFieldStart("@type");
                out.writeStringField("type", "string");
                out.writeEndObject();
                out.writeEndObject();
                out.writeBooleanField("additionalProperties", true);
            }
            case NONE, WRAPPER -> throw new IllegalArgumentException("the fields describe " + type);
        }
    }
}

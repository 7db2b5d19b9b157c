package io.kvorum.transport.http.openapi;

import com.fasterxml.jackson.core.JsonGenerator;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.kvorum.transport.http.json.WellKnownType;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;

/** The messages that a description refers to, and those inside them. One thread. */
final class MessageSchemas {
    private static final String SCHEMAS = "#/components/schemas/";

    /** What is answered in the place of a message (H60). */
    static final String ERROR = SCHEMAS + "Error";

    /** The last line of a stream that failed (H62). */
    static final String ERROR_LINE = SCHEMAS + "ErrorLine";

    private final Map<String, Descriptor> messages = new TreeMap<>();
    private final Map<String, Descriptor> lines = new TreeMap<>();

    /** Where the schema of a message is; it will be written with those that it names. */
    String reference(Descriptor message) {
        if (messages.putIfAbsent(message.getFullName(), message) == null
                && WellKnownType.of(message) == WellKnownType.NONE) {
            for (FieldDescriptor field : message.getFields()) {
                if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                    reference(field.getMessageType());
                }
            }
        }
        return SCHEMAS + message.getFullName();
    }

    /** Where the schema is of a line in a stream of such messages. */
    String lineOf(Descriptor message) {
        lines.put(message.getFullName(), message);
        return SCHEMAS + message.getFullName() + ".Line";
    }

    void write(JsonGenerator out) throws IOException {
        for (Descriptor message : messages.values()) {
            out.writeObjectFieldStart(message.getFullName());
            writeMessage(out, message);
            out.writeEndObject();
        }
        for (Descriptor message : lines.values()) {
            writeWrapped(out, message.getFullName() + ".Line", "result", reference(message));
        }
        writeWrapped(out, "ErrorLine", "error", ERROR);
        writeError(out);
    }

    private void writeMessage(JsonGenerator out, Descriptor message) throws IOException {
        switch (WellKnownType.of(message)) {
            case NONE -> {
                out.writeStringField("type", "object");
                out.writeObjectFieldStart("properties");
                for (FieldDescriptor field : message.getFields()) {
                    out.writeObjectFieldStart(field.getName());
                    writeField(out, field);
                    out.writeEndObject();
                }
                out.writeEndObject();
            }
            case WRAPPER -> writeType(out, message.findFieldByName("value"));
            default -> WellKnownSchemas.write(out, WellKnownType.of(message));
        }
    }

    private static void writeWrapped(JsonGenerator out, String name, String field, String reference)
            throws IOException {
        out.writeObjectFieldStart(name);
        out.writeStringField("type", "object");
        out.writeObjectFieldStart("properties");
        out.writeObjectFieldStart(field);
        out.writeStringField("$ref", reference);
        out.writeEndObject();
        out.writeEndObject();
        out.writeEndObject();
    }

    private static void writeError(JsonGenerator out) throws IOException {
        out.writeObjectFieldStart("Error");
        out.writeStringField("type", "object");
        out.writeObjectFieldStart("properties");
        out.writeObjectFieldStart("code");
        out.writeStringField("type", "integer");
        out.writeStringField("description", "gRPC status code.");
        out.writeEndObject();
        out.writeObjectFieldStart("message");
        out.writeStringField("type", "string");
        out.writeEndObject();
        out.writeEndObject();
        out.writeArrayFieldStart("required");
        out.writeString("code");
        out.writeString("message");
        out.writeEndArray();
        out.writeEndObject();
    }

    private void writeField(JsonGenerator out, FieldDescriptor field) throws IOException {
        if (field.isMapField()) {
            out.writeStringField("type", "object");
            out.writeObjectFieldStart("additionalProperties");
            writeType(out, field.getMessageType().findFieldByName("value"));
            out.writeEndObject();
        } else if (field.isRepeated()) {
            out.writeStringField("type", "array");
            out.writeObjectFieldStart("items");
            writeType(out, field);
            out.writeEndObject();
        } else {
            writeType(out, field);
        }
    }

    private void writeType(JsonGenerator out, FieldDescriptor field) throws IOException {
        switch (field.getType()) {
            case MESSAGE, GROUP -> out.writeStringField("$ref", reference(field.getMessageType()));
            case BOOL -> out.writeStringField("type", "boolean");
            case STRING -> out.writeStringField("type", "string");
            case BYTES -> {
                out.writeStringField("type", "string");
                out.writeStringField("contentEncoding", "base64");
                out.writeStringField("pattern", "^([A-Za-z0-9+/]{4})*([A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?$");
            }
            case ENUM -> writeEnum(out, field);
            case INT32, SINT32, SFIXED32 -> writeNumber(out, Integer.MIN_VALUE, Integer.MAX_VALUE);
            case UINT32, FIXED32 -> writeNumber(out, 0, 0xffff_ffffL);
            case INT64, SINT64, SFIXED64 -> writeText(out, "^(-?" + upTo(Long.toString(Long.MAX_VALUE)) + ")$");
            case UINT64, FIXED64 -> writeText(out, "^" + upTo(Long.toUnsignedString(-1)) + "$");
            case FLOAT, DOUBLE -> out.writeStringField("type", "number");
        }
    }

    private static void writeEnum(JsonGenerator out, FieldDescriptor field) throws IOException {
        if (WellKnownType.hasNull(field)) {
            out.writeStringField("type", "null");
            return;
        }
        out.writeStringField("type", "string");
        out.writeArrayFieldStart("enum");
        for (EnumValueDescriptor value : field.getEnumType().getValues()) {
            out.writeString(value.getName());
        }
        out.writeEndArray();
    }

    private static void writeNumber(JsonGenerator out, long minimum, long maximum) throws IOException {
        out.writeStringField("type", "integer");
        out.writeNumberField("minimum", minimum);
        out.writeNumberField("maximum", maximum);
    }

    /** An expression for whole numbers from 0 to {@code maximum}, which has no digit 0 at its front. */
    static String upTo(String maximum) {
        StringBuilder shorter = new StringBuilder("(0|[1-9][0-9]{0," + (maximum.length() - 2) + "}");
        for (int i = 0; i < maximum.length(); i++) {
            int smaller = maximum.charAt(i) - (i == 0 ? '1' : '0');
            if (smaller > 0) {
                shorter.append('|').append(maximum, 0, i);
                shorter.append('[')
                        .append(i == 0 ? '1' : '0')
                        .append('-')
                        .append((char) (maximum.charAt(i) - 1))
                        .append(']');
                shorter.append("[0-9]{").append(maximum.length() - i - 1).append('}');
            }
        }
        return shorter.append('|').append(maximum).append(')').toString();
    }

    private static void writeText(JsonGenerator out, String pattern) throws IOException {
        out.writeStringField("type", "string");
        out.writeStringField("pattern", pattern);
    }
}

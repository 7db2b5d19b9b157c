package io.kvorum.transport.http.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.kvorum.transport.http.json.MessageReader.Reading;
import java.io.IOException;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Reads one value of a well-known type. Protobuf's library converts it, after the gateway's limits have been checked. A wrapper and an
 * {@code Any} only enclose other values, which follow the gateway's rules for bytes and numbers.
 *
 * <p>An object with the message's fields, such as {@code {"seconds":5}}, is accepted too, unless it is also a valid standard form.
 */
final class WellKnownReader {
    /** Each {@code Any} is copied before it is read, so this keeps the number of copies of a nested one below ten. */
    private static final int ANY_DEPTH = 10;

    /** In a {@code Struct}, an object is three nested messages, and an array two. */
    private static final int OBJECT_DEPTH = 3;

    private static final int ARRAY_DEPTH = 2;

    private static final Set<String> DECIDING_MEMBERS =
            Set.of(AnyTypes.TYPE_MEMBER, "type_url", "typeUrl", BytesForm.BASE64_FIELD);
    private static final String OTHER_MEMBER = "";

    private final Reading reading;
    private final JsonParser in;
    private final Message.Builder builder;
    private int depthLeft;

    WellKnownReader(Reading reading, JsonParser in, Message.Builder builder, int depthLeft) {
        this.reading = reading;
        this.in = in;
        this.builder = builder;
        this.depthLeft = depthLeft;
    }

    /** Begins at the first token of the value, and ends at its last. */
    void read(WellKnownType type) throws IOException {
        reading.enter(depthLeft);
        boolean object = in.currentToken() == JsonToken.START_OBJECT;
        if (type == WellKnownType.ANY) {
            any();
        } else if (type == WellKnownType.WRAPPER) {
            wrapper(object);
        } else if (type == WellKnownType.STRUCT || type == WellKnownType.VALUE) {
            convert(JsonCopy.of(in, this::checkLimits));
        } else if (object) {
            reading.byFields(builder, depthLeft);
        } else if (type == WellKnownType.LIST_VALUE) {
            reading.require(JsonToken.START_ARRAY, "[");
            convert(JsonCopy.of(in, this::checkLimits));
        } else {
            reading.require(JsonToken.VALUE_STRING, "a string");
            if (type == WellKnownType.TIMESTAMP) {
                checkDate(in.getText());
            }
            convert(JsonCopy.of(in, this::checkLimits));
        }
    }

    private void checkLimits(JsonToken token, int nesting) throws IOException {
        switch (token) {
            case START_OBJECT -> depthLeft -= OBJECT_DEPTH;
            case END_OBJECT -> depthLeft += OBJECT_DEPTH;
            case START_ARRAY -> depthLeft -= ARRAY_DEPTH;
            case END_ARRAY -> depthLeft += ARRAY_DEPTH;
            case FIELD_NAME, VALUE_STRING -> reading.utf8(in.getText());
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> JsonFloat.read(in, Double.MAX_VALUE);
            default -> {}
        }
        reading.enter(depthLeft);
    }

    /** The library would turn February 30 into a day in March. */
    private void checkDate(String text) {
        try {
            OffsetDateTime.parse(text);
        } catch (DateTimeParseException malformed) {
            throw invalid('"' + text + '"');
        }
    }

    private void convert(String json) {
        try {
            JsonFormat.parser().merge(json, builder);
        } catch (InvalidProtocolBufferException malformed) {
            throw invalid(json);
        }
    }

    private JsonSyntaxException invalid(String json) {
        return JsonSyntaxException.at(
                in, "invalid " + builder.getDescriptorForType().getFullName() + ": " + MessageReader.shortened(json));
    }

    private void wrapper(boolean object) throws IOException {
        FieldDescriptor field = field("value");
        if (!object) {
            builder.setField(field, reading.value(builder, field, depthLeft));
            return;
        }
        Map<String, String> members = new HashMap<>();
        reading.reread(copyObject(members), (copy, tokens) -> {
            if (members.containsKey(BytesForm.BASE64_FIELD)) {
                builder.setField(field, copy.value(builder, field, depthLeft));
            } else {
                copy.byFields(builder, depthLeft);
            }
        });
    }

    /** The type may be the last member, so the object is read twice. */
    private void any() throws IOException {
        reading.require(JsonToken.START_OBJECT, "{");
        Map<String, String> members = new HashMap<>();
        String json = copyObject(members);
        String typeUrl = members.get(AnyTypes.TYPE_MEMBER);
        if (typeUrl == null) {
            if (!members.isEmpty() && !members.containsKey("type_url") && !members.containsKey("typeUrl")) {
                throw JsonSyntaxException.at(in, "a google.protobuf.Any needs the member \"@type\"");
            }
            reading.reread(json, (copy, tokens) -> copy.byFields(builder, depthLeft));
            return;
        }
        Descriptor type = reading.types()
                .find(typeUrl)
                .orElseThrow(() -> JsonSyntaxException.at(
                        in,
                        "unknown type \"" + MessageReader.shortened(typeUrl) + "\" in a google.protobuf.Any; use a type"
                                + " that the service's .proto file defines or imports"));
        Message.Builder content = DynamicMessage.newBuilder(type);
        reading.reread(json, (copy, tokens) -> {
            if (WellKnownType.of(type) != WellKnownType.NONE) {
                moveToValue(tokens);
            }
            copy.message(content, depthLeft - ANY_DEPTH);
        });
        builder.setField(field("type_url"), typeUrl)
                .setField(field("value"), content.build().toByteString());
    }

    private static void moveToValue(JsonParser tokens) throws IOException {
        while (tokens.nextToken() == JsonToken.FIELD_NAME) {
            tokens.nextToken();
            if (tokens.currentName().equals("value")) {
                return;
            }
            tokens.skipChildren();
        }
        throw JsonSyntaxException.at(tokens, "a google.protobuf.Any of a well-known type needs the member \"value\"");
    }

    /** Also collects the members that decide how the object is read, each with the first token of its value. */
    private String copyObject(Map<String, String> members) throws IOException {
        return JsonCopy.of(in, (token, nesting) -> {
            if (nesting == 1 && (token.isScalarValue() || token.isStructStart())) {
                members.put(
                        DECIDING_MEMBERS.contains(in.currentName()) ? in.currentName() : OTHER_MEMBER, in.getText());
            }
        });
    }

    private FieldDescriptor field(String name) {
        return builder.getDescriptorForType().findFieldByName(name);
    }
}

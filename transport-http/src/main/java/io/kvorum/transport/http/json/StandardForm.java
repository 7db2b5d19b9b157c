package io.kvorum.transport.http.json;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;

/**
 * How {@link MessageWriter} writes a value under Protobuf's JSON mapping. Types that only enclose other values stay with that writer,
 * because the library would build their whole text at once, and overflows the stack on nested {@code Any}s.
 */
sealed interface StandardForm {
    /** An object with the value's fields. */
    enum Fields implements StandardForm {
        ALL
    }

    /** The value of one field, without an object around it. */
    record Unwrapped(FieldDescriptor field, Object value) implements StandardForm {}

    record Text(String json) implements StandardForm {}

    /** The content of an {@code Any}. */
    record Packed(String typeUrl, Message content) implements StandardForm {}

    /** A value that has no standard form, such as an {@code Any} of an unknown type, keeps its fields, so that nothing is lost. */
    static StandardForm of(Object value, AnyTypes types) {
        if (!(value instanceof Message message)) {
            return Fields.ALL;
        }
        Descriptor type = message.getDescriptorForType();
        return switch (WellKnownType.of(type)) {
            case NONE -> Fields.ALL;
            case WRAPPER, STRUCT, LIST_VALUE ->
                unwrapped(message, type.getFields().get(0));
            case VALUE -> {
                FieldDescriptor kind =
                        message.getOneofFieldDescriptor(type.getOneofs().get(0));
                yield kind == null ? new Text("null") : unwrapped(message, kind);
            }
            case TIMESTAMP, DURATION, FIELD_MASK -> printed(message);
            case ANY ->
                types.unpack(message)
                        .<StandardForm>map(content -> new Packed(AnyTypes.typeUrl(message), content))
                        .orElse(Fields.ALL);
        };
    }

    private static StandardForm unwrapped(Message message, FieldDescriptor field) {
        return new Unwrapped(field, message.getField(field));
    }

    private static StandardForm printed(Message message) {
        try {
            return new Text(JsonFormat.printer().print(message));
        } catch (InvalidProtocolBufferException | IllegalArgumentException outOfRange) {
            return Fields.ALL;
        }
    }
}

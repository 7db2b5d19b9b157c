package io.kvorum.transport.http.json;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;

/** The messages to which Protobuf's JSON mapping gives a special form. Only the messages of plug-ins contain them. */
public enum WellKnownType {
    /** An ordinary message: an object with its fields. */
    NONE,
    ANY,
    STRUCT,
    VALUE,
    LIST_VALUE,
    TIMESTAMP,
    DURATION,
    FIELD_MASK,
    WRAPPER;

    private static final String PACKAGE = "google.protobuf";

    /** Goes by name, so that no class of these types is loaded for etcd's messages. */
    public static WellKnownType of(Descriptor message) {
        if (!message.getFile().getPackage().equals(PACKAGE)) {
            return NONE;
        }
        return switch (message.getName()) {
            case "Any" -> ANY;
            case "Struct" -> STRUCT;
            case "Value" -> VALUE;
            case "ListValue" -> LIST_VALUE;
            case "Timestamp" -> TIMESTAMP;
            case "Duration" -> DURATION;
            case "FieldMask" -> FIELD_MASK;
            default -> message.getFile().getName().equals("google/protobuf/wrappers.proto") ? WRAPPER : NONE;
        };
    }

    /** Whether JSON's {@code null} is a value of the field's type, instead of meaning that the field is absent. */
    public static boolean hasNull(FieldDescriptor field) {
        return switch (field.getJavaType()) {
            case MESSAGE -> of(field.getMessageType()) == VALUE;
            case ENUM -> field.getEnumType().getFullName().equals(PACKAGE + ".NullValue");
            default -> false;
        };
    }
}

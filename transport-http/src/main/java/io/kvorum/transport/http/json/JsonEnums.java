package io.kvorum.transport.http.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads enum values, given by name or by number, which may be quoted like any integer (H26). Thread-safe. */
final class JsonEnums {
    /** Unknown numbers are refused only here. A plug-in's service receives them, as Protobuf's JSON mapping requires. */
    private static final Set<String> ETCD_PACKAGES = Set.of("etcdserverpb", "authpb", "mvccpb");

    private final Map<EnumDescriptor, Spellings<EnumValueDescriptor>> names = new ConcurrentHashMap<>();

    /** @throws JsonSyntaxException if the current token is not a value of the field's type */
    EnumValueDescriptor read(JsonParser in, FieldDescriptor field) throws IOException {
        EnumDescriptor type = field.getEnumType();
        EnumValueDescriptor value = in.currentToken() == JsonToken.VALUE_STRING && !JsonInteger.isNumber(in.getText())
                ? names.computeIfAbsent(type, JsonEnums::spellings).find(in.getText(), in)
                : byNumber((int) JsonInteger.read(in, field, 32), type);
        if (value == null) {
            String known =
                    type.getValues().stream().map(EnumValueDescriptor::getName).collect(Collectors.joining(", "));
            throw JsonSyntaxException.at(
                    in,
                    "unknown value \"" + MessageReader.shortened(in.getText()) + "\" for enum " + type.getFullName()
                            + "; use one of " + known);
        }
        return value;
    }

    private static Spellings<EnumValueDescriptor> spellings(EnumDescriptor type) {
        return new Spellings<>(type.getValues(), value -> List.of(value.getName()));
    }

    private static @Nullable EnumValueDescriptor byNumber(int number, EnumDescriptor type) {
        return ETCD_PACKAGES.contains(type.getFile().getPackage())
                ? type.findValueByNumber(number)
                : type.findValueByNumberCreatingIfUnknown(number);
    }
}

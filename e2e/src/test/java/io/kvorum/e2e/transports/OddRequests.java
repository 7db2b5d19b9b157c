package io.kvorum.e2e.transports;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;

/** A request with one field at a time set to something odd: made from the descriptors, so that no field is forgotten. */
final class OddRequests {
    private static final long[] NUMBERS = {
        0, 1, 5, -1, Integer.MAX_VALUE, Integer.MIN_VALUE, Long.MAX_VALUE, Long.MIN_VALUE
    };

    private OddRequests() {}

    /** The request once for each odd value of each field, those of messages inside included. */
    static List<Message> of(Message request) {
        List<Message> odd = new ArrayList<>();
        for (FieldDescriptor field : request.getDescriptorForType().getFields()) {
            if (field.getJavaType() != FieldDescriptor.JavaType.MESSAGE) {
                values(field).forEach(value -> odd.add(with(request, field, value)));
            } else if (field.isRepeated()) {
                odd.add(with(
                        request,
                        field,
                        request.toBuilder().newBuilderForField(field).build()));
                for (int i = 0; i < request.getRepeatedFieldCount(field); i++) {
                    int index = i;
                    of((Message) request.getRepeatedField(field, i))
                            .forEach(inner -> odd.add(request.toBuilder()
                                    .setRepeatedField(field, index, inner)
                                    .build()));
                }
            } else if (request.hasField(field)) {
                of((Message) request.getField(field)).forEach(inner -> odd.add(with(request, field, inner)));
            } else {
                odd.add(with(
                        request,
                        field,
                        request.toBuilder().newBuilderForField(field).build()));
            }
        }
        return odd;
    }

    private static Message with(Message request, FieldDescriptor field, Object value) {
        Message.Builder builder = request.toBuilder();
        return (field.isRepeated() ? builder.addRepeatedField(field, value) : builder.setField(field, value)).build();
    }

    private static List<Object> values(FieldDescriptor field) {
        List<Object> values = new ArrayList<>();
        switch (field.getJavaType()) {
            case LONG -> {
                for (long number : NUMBERS) {
                    values.add(number);
                }
            }
            case BOOLEAN -> values.addAll(List.of(true, false));
            case BYTE_STRING ->
                values.addAll(List.of(
                        ByteString.EMPTY,
                        ByteString.copyFrom(new byte[1]),
                        ByteString.copyFrom(new byte[] {-1}),
                        ByteString.copyFrom(new byte[50_000])));
            case ENUM -> {
                values.addAll(field.getEnumType().getValues());
                for (int number : new int[] {5, 99, -1}) {
                    EnumValueDescriptor unknown = field.getEnumType().findValueByNumberCreatingIfUnknown(number);
                    values.add(unknown);
                }
            }
            default -> throw new AssertionError("a request got a field of another kind: " + field);
        }
        return values;
    }

    /** As the gateway takes it: numbers and enums as numbers, bytes in base64. */
    static String json(Message message) {
        return message.getAllFields().entrySet().stream()
                .map(entry -> "\"" + entry.getKey().getName() + "\":" + json(entry.getValue()))
                .collect(Collectors.joining(",", "{", "}"));
    }

    private static String json(Object value) {
        if (value instanceof List<?> list) {
            return list.stream().map(OddRequests::json).collect(Collectors.joining(",", "[", "]"));
        } else if (value instanceof Message message) {
            return json(message);
        } else if (value instanceof ByteString bytes) {
            return "\"" + Base64.getEncoder().encodeToString(bytes.toByteArray()) + "\"";
        } else if (value instanceof EnumValueDescriptor constant) {
            return Integer.toString(constant.getNumber());
        }
        return value.toString();
    }
}

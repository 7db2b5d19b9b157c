package io.kvorum.benchmarks.checker;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Visits the messages within a message, such as the requests of nested transactions. */
final class Messages {
    private Messages() {}

    /** Returns the message and all messages within it. */
    static Stream<Message> parts(Message message) {
        Stream<Message> inner = messageFields(message)
                .flatMap(field -> values(message, field).stream())
                .flatMap(Messages::parts);
        return Stream.concat(Stream.of(message), inner);
    }

    /** Applies a function to all messages within a message, and then to the message itself. */
    static Message rewrite(Message message, UnaryOperator<Message> function) {
        List<FieldDescriptor> fields = messageFields(message).toList();
        if (fields.isEmpty()) {
            return function.apply(message);
        }
        Message.Builder builder = message.toBuilder();
        for (FieldDescriptor field : fields) {
            List<Message> rewritten = values(message, field).stream()
                    .map(value -> rewrite(value, function))
                    .toList();
            builder.setField(field, field.isRepeated() ? rewritten : rewritten.get(0));
        }
        return function.apply(builder.build());
    }

    private static Stream<FieldDescriptor> messageFields(Message message) {
        return message.getDescriptorForType().getFields().stream()
                .filter(field -> field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
                        && (field.isRepeated() || message.hasField(field)));
    }

    private static List<Message> values(Message message, FieldDescriptor field) {
        Object value = message.getField(field);
        return value instanceof List<?> list
                ? list.stream().map(Message.class::cast).toList()
                : List.of((Message) value);
    }
}

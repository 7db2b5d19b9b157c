package io.kvorum.benchmarks.recording;

import com.google.protobuf.Message;
import java.util.List;
import java.util.stream.Stream;

/** Visits nested messages. etcd uses the same field names for the same things, so one rule for each name covers all methods. */
public final class Messages {
    /** Replaces the value of a field that is set. That of a repeated field is a list. */
    public interface FieldMapper {
        Object map(Message parent, String name, Object value);
    }

    private Messages() {}

    /** Returns a message and all messages within it. */
    public static Stream<Message> parts(Object value) {
        if (value instanceof Message message) {
            return Stream.concat(
                    Stream.of(message), message.getAllFields().values().stream().flatMap(Messages::parts));
        }
        return value instanceof List<?> list ? list.stream().flatMap(Messages::parts) : Stream.empty();
    }

    /** Maps the fields of a message and of all messages within it, the innermost first. */
    public static Message mapFields(Message message, FieldMapper mapper) {
        Message.Builder builder = message.toBuilder();
        message.getAllFields()
                .forEach((field, value) ->
                        builder.setField(field, mapper.map(message, field.getName(), mapWithin(value, mapper))));
        return builder.build();
    }

    private static Object mapWithin(Object value, FieldMapper mapper) {
        if (value instanceof List<?> list) {
            return list.stream().map(element -> mapWithin(element, mapper)).toList();
        }
        return value instanceof Message message ? mapFields(message, mapper) : value;
    }
}

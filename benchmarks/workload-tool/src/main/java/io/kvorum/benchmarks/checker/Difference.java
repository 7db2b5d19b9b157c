package io.kvorum.benchmarks.checker;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.kvorum.api.etcdserverpb.LeaseKeepAliveResponse;
import io.kvorum.api.mvccpb.KeyValue;
import io.kvorum.benchmarks.recording.Messages;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The target behaved differently from the recorded server. */
final class Difference extends Exception {
    private static final int MAX_BYTES = 60;
    private static final int MAX_CHARACTERS = 400;

    /** The method and the innermost field, such as {@code KV/Range count}. */
    final String kind;

    Difference(String subject, String field, Object recorded, Object target) {
        super("  in:       " + subject + "\n  field:    " + field + "\n  recorded: " + print(recorded)
                + "\n  target:   " + print(target));
        kind = subject.split(" \\{| by user ")[0] + " " + field.replaceAll(".*\\.|[\\[,][^.]*$", "");
    }

    /** Removes the IDs of members, terms, tokens and the lifetimes of leases, and sorts lists whose order is unspecified. */
    static Message comparable(Message response, boolean keepRevision) {
        return Messages.mapFields(response, (parent, name, value) -> switch (name) {
            case "cluster_id", "member_id", "raft_term", "authRevision" -> 0L;
            case "revision" -> keepRevision ? value : 0L;
            case "token" -> "";
            case "TTL" -> parent instanceof LeaseKeepAliveResponse ? Math.min((Long) value, 1) : 0L;
            case "grantedTTL" -> Math.min((Long) value, 1);
            case "keys", "leases" ->
                ((List<?>) value)
                        .stream()
                                .sorted(Comparator.comparing(Difference::sortKey))
                                .toList();
            default -> value;
        });
    }

    private static String sortKey(Object value) {
        return value instanceof ByteString key ? key.toString(StandardCharsets.ISO_8859_1) : print(value);
    }

    /** Throws a difference that names the first field in which two messages of the same type differ. */
    static void requireEqual(Supplier<String> subject, String path, Message recorded, Message target)
            throws Difference {
        if (recorded.equals(target)) {
            return;
        }
        for (FieldDescriptor field : recorded.getDescriptorForType().getFields()) {
            String name = path + "." + field.getName();
            if (recorded.getField(field) instanceof List<?> left && target.getField(field) instanceof List<?> right) {
                for (int i = 0; i < Math.max(left.size(), right.size()); i++) {
                    Object expected = i < left.size() ? left.get(i) : "nothing";
                    requireEqualValue(
                            subject, name + "[" + i + "]", expected, i < right.size() ? right.get(i) : "nothing");
                }
            } else {
                requireEqualValue(subject, name, recorded.getField(field), target.getField(field));
            }
        }
        throw new Difference(subject.get(), path, recorded, target);
    }

    private static void requireEqualValue(Supplier<String> subject, String path, Object recorded, Object target)
            throws Difference {
        if (recorded instanceof Message left && target instanceof Message right) {
            requireEqual(
                    subject, left instanceof KeyValue kv ? path + "(" + print(kv.getKey()) + ")" : path, left, right);
        } else if (recorded instanceof ByteString left && target instanceof ByteString right && !left.equals(right)) {
            int from = Arrays.mismatch(left.toByteArray(), right.toByteArray()) / MAX_BYTES * MAX_BYTES;
            String field = from == 0 ? path : path + ", from byte " + from;
            throw new Difference(subject.get(), field, left.substring(from), right.substring(from));
        } else if (!recorded.equals(target)) {
            throw new Difference(subject.get(), path, recorded, target);
        }
    }

    /** Returns one short line. */
    static String print(Object value) {
        String text;
        if (value instanceof ByteString bytes) {
            text = '"'
                    + TextFormat.escapeBytes(bytes.substring(0, Math.min(bytes.size(), 2 * MAX_BYTES)))
                    + '"'
                    + (bytes.size() > 2 * MAX_BYTES ? "..." : "");
        } else if (value instanceof Message message) {
            text = message.getAllFields().entrySet().stream()
                    .map(field -> field.getKey().getName() + ": " + print(field.getValue()))
                    .collect(Collectors.joining(", ", "{", "}"));
        } else if (value instanceof List<?> list) {
            text = list.stream()
                    .limit(MAX_CHARACTERS)
                    .map(Difference::print)
                    .collect(Collectors.joining(", ", "[", "]"));
        } else {
            text = value.toString();
        }
        return text.length() > MAX_CHARACTERS ? text.substring(0, MAX_CHARACTERS) + "..." : text;
    }
}

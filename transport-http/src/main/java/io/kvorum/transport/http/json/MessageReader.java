package io.kvorum.transport.http.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.UninitializedMessageException;
import com.google.protobuf.UnsafeByteOperations;
import io.kvorum.api.CallMemory;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.StatusCode;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Turns JSON into messages as the gateway's contract wants it (H22-H28), in time that grows with the length of the text
 * and no faster. Safe for any thread.
 *
 * <p>Not protobuf's own converter, whose rules for names, enums, bytes and numbers are not etcd's. The well-known types in
 * plug-ins' messages go to {@link WellKnownReader}.
 */
public final class MessageReader {
    /** As deep as protobuf itself nests messages. */
    private static final int DEPTH_MAX = 100;

    /** Messages inside a message that are paid for together; those of ordinary requests are fewer. */
    private static final int MESSAGES_AT_ONCE = 1_024;

    /** What an object costs whose JSON may be two characters long. */
    private static final int MESSAGE_BYTES = 128;

    /** The shortest decimal form of the largest float, which is slightly above its exact value. */
    private static final double FLOAT_MAX = 3.4028235e38;

    /** Names are not kept from one text to the next, and the length of a text has been judged before. */
    static final JsonFactory JSON = JsonFactory.builder()
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(Integer.MAX_VALUE)
                    .maxNameLength(Integer.MAX_VALUE)
                    .maxNumberLength(JsonInteger.LENGTH_MAX)
                    .build())
            .build();

    private final Map<Descriptor, Spellings<FieldDescriptor>> names = new ConcurrentHashMap<>();
    private final JsonEnums enums = new JsonEnums();
    private final BytesForm form;

    public MessageReader(BytesForm form) {
        this.form = form;
    }

    /**
     * Reads the only value of a text; no value at all is the empty message (H22).
     *
     * @param memory pays for messages that are much larger than their text
     * @throws JsonSyntaxException if the text does not describe such a message
     * @throws KvorumException if there is no memory for it
     */
    public <Q extends Message> Q read(Reader text, Q prototype, CallMemory memory) {
        return read(text, prototype, memory, AnyTypes.beside(prototype));
    }

    /** The same for a message that may contain an {@code Any}. */
    public <Q extends Message> Q read(Reader text, Q prototype, CallMemory memory, AnyTypes types) {
        List<Q> first = read(text, prototype, 1, memory, types, false);
        return first.isEmpty() ? prototype : first.get(0);
    }

    /** Reads all values of a text, one after the other (H51). */
    public <Q extends Message> List<Q> readAll(Reader text, Q prototype, CallMemory memory) {
        return read(text, prototype, Integer.MAX_VALUE, memory, AnyTypes.beside(prototype), false);
    }

    /** The same for a part of a stream. The memory is given back afterwards, because the call may last indefinitely. */
    public <Q extends Message> List<Q> readStreamed(Reader text, Q prototype, CallMemory memory, AnyTypes types) {
        return read(text, prototype, Integer.MAX_VALUE, memory, types, true);
    }

    @SuppressWarnings("unchecked") // a builder of a prototype builds the prototype's type
    private <Q extends Message> List<Q> read(
            Reader text, Q prototype, int valuesMax, CallMemory memory, AnyTypes types, boolean release) {
        List<Q> values = new ArrayList<>(1);
        try (JsonParser in = JSON.createParser(text)) {
            Reading reading = new Reading(in, memory, types);
            while (values.size() < valuesMax && in.nextToken() != null) {
                Message.Builder builder = prototype.newBuilderForType();
                reading.message(builder, DEPTH_MAX);
                values.add((Q) builder.build());
            }
            if (values.size() == valuesMax && in.nextToken() != null) {
                throw JsonSyntaxException.at(in, "unexpected text after the request");
            }
            if (release) {
                reading.release();
            }
            return values;
        } catch (UninitializedMessageException incomplete) {
            throw new JsonSyntaxException(incomplete.getMessage(), 0);
        } catch (JsonProcessingException noJson) {
            long position =
                    noJson.getLocation() == null ? 0 : noJson.getLocation().getCharOffset();
            // The library's own words about its bounds name its methods.
            boolean tooMuch = noJson instanceof StreamConstraintsException;
            throw new JsonSyntaxException(
                    tooMuch ? "a value is too long, or nested too deeply" : withoutParserAdvice(noJson), position);
        } catch (IOException noText) {
            throw new JsonSyntaxException("invalid UTF-8", 0);
        }
    }

    /** The parser appends the names of its options, which a client cannot set. */
    private static String withoutParserAdvice(JsonProcessingException noJson) {
        return noJson.getOriginalMessage()
                .replaceFirst("(?s)(: enable `| \\((start marker at|for \\w+ starting at) ).*", "");
    }

    /** Names in the message's own spelling and in the camel case that JSON has for it (H23). */
    private static Spellings<FieldDescriptor> fieldNames(Descriptor message) {
        return new Spellings<>(message.getFields(), field -> List.of(field.getName(), field.getJsonName()));
    }

    static String shortened(String text) {
        return text.length() <= 64 ? text : text.substring(0, 64) + "…";
    }

    /** Base64 in the standard or the URL alphabet, padded or not (H25). */
    private static byte[] decode(String text) {
        boolean url = text.indexOf('-') >= 0 || text.indexOf('_') >= 0;
        Base64.Decoder decoder = url ? Base64.getUrlDecoder() : Base64.getDecoder();
        if (text.indexOf('\n') < 0 && text.indexOf('\r') < 0) {
            return decoder.decode(text);
        }
        // Some programs break lines. Go skips the breaks, yet judges by the whole length whether there is padding.
        String joined = text.replace("\n", "").replace("\r", "");
        boolean padded = text.length() % 4 == 0;
        if (padded ? joined.length() % 4 != 0 : joined.indexOf('=') >= 0) {
            throw new IllegalArgumentException("padding");
        }
        return decoder.decode(joined);
    }

    /** Reads a copied value, whose first token is the current one. */
    interface Rereading {
        void read(Reading copy, JsonParser tokens) throws IOException;
    }

    /** One text. Each method begins at the first token of what it reads and ends at the last one. */
    final class Reading {
        private final JsonParser in;
        private final CallMemory memory;
        private final AnyTypes types;
        private int messages;
        private long taken;
        private boolean byFields;

        Reading(JsonParser in, CallMemory memory, AnyTypes types) {
            this.in = in;
            this.memory = memory;
            this.types = types;
        }

        AnyTypes types() {
            return types;
        }

        void message(Message.Builder builder, int depthLeft) throws IOException {
            WellKnownType type = WellKnownType.of(builder.getDescriptorForType());
            if (type == WellKnownType.NONE || byFields) {
                members(builder, depthLeft);
            } else {
                new WellKnownReader(this, in, builder, depthLeft).read(type);
            }
        }

        /** Reads a well-known type, and those inside it, like ordinary messages. */
        void byFields(Message.Builder builder, int depthLeft) throws IOException {
            byFields = true;
            members(builder, depthLeft);
            byFields = false;
        }

        void reread(String json, Rereading action) throws IOException {
            try (JsonParser tokens = JSON.createParser(new StringReader(json))) {
                Reading copy = new Reading(tokens, memory, types);
                copy.take((long) Character.BYTES * json.length());
                tokens.nextToken();
                action.read(copy, tokens);
                copy.release();
            }
        }

        /** Checks the depth of one more message, and pays for it. */
        void enter(int depthLeft) {
            requireDepth(depthLeft);
            payFor(++messages);
        }

        private void members(Message.Builder builder, int depthLeft) throws IOException {
            enter(depthLeft);
            require(JsonToken.START_OBJECT, "{");
            Spellings<FieldDescriptor> fields =
                    names.computeIfAbsent(builder.getDescriptorForType(), MessageReader::fieldNames);
            Set<Object> seen = new HashSet<>();
            while (in.nextToken() != JsonToken.END_OBJECT) {
                String name = in.currentName();
                FieldDescriptor field = fields.find(name, in);
                if (field == null) {
                    in.nextToken();
                    skip(depthLeft);
                    continue;
                }
                if (!seen.add(field)) {
                    throw JsonSyntaxException.at(in, "duplicate field \"" + name + "\"");
                }
                if (in.nextToken() != JsonToken.VALUE_NULL || isNullable(field)) {
                    OneofDescriptor union = field.getContainingOneof();
                    if (union != null && !seen.add(union)) {
                        throw JsonSyntaxException.at(in, "oneof " + union.getFullName() + " is already set");
                    }
                    field(builder, field, depthLeft);
                }
            }
        }

        private boolean isNullable(FieldDescriptor field) {
            return !byFields && !field.isRepeated() && WellKnownType.hasNull(field);
        }

        private void payFor(int count) {
            if (count % MESSAGES_AT_ONCE == 0) {
                take((long) MESSAGES_AT_ONCE * MESSAGE_BYTES);
            }
        }

        private void take(long bytes) {
            if (!memory.take(bytes)) {
                throw ErrorCode.TOO_MANY_REQUESTS.exception().deliveredAs(StatusCode.RESOURCE_EXHAUSTED);
            }
            taken += bytes;
        }

        private void release() {
            if (taken > 0) {
                memory.give(taken);
            }
        }

        private void requireDepth(int depthLeft) {
            if (depthLeft <= 0) {
                throw JsonSyntaxException.at(in, "nested too deeply");
            }
        }

        void require(JsonToken token, String name) {
            if (in.currentToken() != token) {
                throw JsonSyntaxException.at(in, "expected " + name);
            }
        }

        /** Reads over one value of any kind. */
        private void skip(int depthLeft) throws IOException {
            int depth = depthLeft;
            while (true) {
                if (in.currentToken().isStructStart()) {
                    requireDepth(--depth);
                } else if (in.currentToken().isStructEnd()) {
                    depth++;
                }
                if (depth == depthLeft) {
                    return;
                }
                in.nextToken();
            }
        }

        private void field(Message.Builder builder, FieldDescriptor field, int depthLeft) throws IOException {
            if (!field.isRepeated()) {
                builder.setField(field, value(builder, field, depthLeft));
                return;
            }
            if (field.isMapField()) {
                entries(builder, field, depthLeft);
                return;
            }
            require(JsonToken.START_ARRAY, "[");
            while (in.nextToken() != JsonToken.END_ARRAY) {
                builder.addRepeatedField(field, value(builder, field, depthLeft));
            }
            if (builder.getRepeatedFieldCount(field) == 0) {
                noteEmptyList(builder, field);
            }
        }

        private void entries(Message.Builder builder, FieldDescriptor map, int depthLeft) throws IOException {
            FieldDescriptor keyField = map.getMessageType().findFieldByName("key");
            FieldDescriptor valueField = map.getMessageType().findFieldByName("value");
            require(JsonToken.START_OBJECT, "{");
            while (in.nextToken() != JsonToken.END_OBJECT) {
                payFor(++messages);
                Message.Builder entry = builder.newBuilderForField(map).setField(keyField, key(keyField));
                in.nextToken();
                Object value = value(entry, valueField, depthLeft);
                builder.addRepeatedField(map, entry.setField(valueField, value).build());
            }
        }

        /** The key of a map is a name in JSON, whatever its type. */
        private Object key(FieldDescriptor field) throws IOException {
            String name = in.currentName();
            return switch (field.getJavaType()) {
                case INT -> Integer.valueOf((int) JsonInteger.read(in, field, 32));
                case LONG -> Long.valueOf(JsonInteger.read(in, field, 64));
                case BOOLEAN -> {
                    if (!name.equals("true") && !name.equals("false")) {
                        throw JsonSyntaxException.at(in, "expected true or false");
                    }
                    yield Boolean.valueOf(name);
                }
                default -> utf8(name).toStringUtf8();
            };
        }

        /** Messages for which an empty list is not the same as none have a flag beside it, such as {@code roles_given}. */
        private void noteEmptyList(Message.Builder builder, FieldDescriptor field) {
            FieldDescriptor flag = builder.getDescriptorForType().findFieldByName(field.getName() + "_given");
            if (flag != null && flag.getFile().getName().startsWith("v2pb/")) {
                builder.setField(flag, true);
            }
        }

        Object value(Message.Builder builder, FieldDescriptor field, int depthLeft) throws IOException {
            return switch (field.getJavaType()) {
                case MESSAGE -> {
                    Message.Builder nested = builder.newBuilderForField(field);
                    message(nested, depthLeft - 1);
                    yield nested.build();
                }
                case BYTE_STRING -> bytes(field);
                case STRING -> utf8(string()).toStringUtf8();
                case BOOLEAN -> {
                    if (!in.currentToken().isBoolean()) {
                        throw JsonSyntaxException.at(in, "expected true or false");
                    }
                    yield in.currentToken() == JsonToken.VALUE_TRUE;
                }
                case ENUM ->
                    in.currentToken() == JsonToken.VALUE_NULL && WellKnownType.hasNull(field)
                            ? field.getEnumType().findValueByNumber(0)
                            : enums.read(in, field);
                case INT -> (int) JsonInteger.read(in, field, 32);
                case LONG -> JsonInteger.read(in, field, 64);
                case FLOAT -> (float) JsonFloat.read(in, FLOAT_MAX);
                case DOUBLE -> JsonFloat.read(in, Double.MAX_VALUE);
            };
        }

        private String string() throws IOException {
            require(JsonToken.VALUE_STRING, "a string");
            return in.getText();
        }

        private ByteString bytes(FieldDescriptor field) throws IOException {
            if (form == BytesForm.BASE64) {
                return base64(field);
            } else if (in.currentToken() == JsonToken.VALUE_STRING) {
                return utf8(in.getText());
            }
            require(JsonToken.START_OBJECT, "a text, or {\"" + BytesForm.BASE64_FIELD + "\":…}");
            if (in.nextToken() != JsonToken.FIELD_NAME || !in.currentName().equals(BytesForm.BASE64_FIELD)) {
                throw JsonSyntaxException.at(in, "expected \"" + BytesForm.BASE64_FIELD + "\"");
            }
            in.nextToken();
            ByteString value = base64(field);
            in.nextToken();
            require(JsonToken.END_OBJECT, "}");
            return value;
        }

        /** JSON can name halves of characters, which no bytes stand for. */
        ByteString utf8(String text) {
            try {
                return ByteString.copyFrom(StandardCharsets.UTF_8.newEncoder().encode(CharBuffer.wrap(text)));
            } catch (CharacterCodingException half) {
                throw JsonSyntaxException.at(in, "unpaired surrogate in a string");
            }
        }

        private ByteString base64(FieldDescriptor field) throws IOException {
            String text = string();
            try {
                return UnsafeByteOperations.unsafeWrap(decode(text));
            } catch (IllegalArgumentException noBase64) {
                throw JsonSyntaxException.at(
                        in, "invalid value for bytes field " + field.getName() + ": \"" + shortened(text) + "\"");
            }
        }
    }
}

package io.kvorum.engine;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/**
 * Messages with every kind of value in every field, honest and absurd ones: made from the descriptors, so that no field can
 * be forgotten.
 */
final class AnyMessages {
    private static final List<Long> NUMBERS = List.of(
            0L,
            1L,
            2L,
            3L,
            5L,
            -1L,
            -2L,
            (long) Integer.MAX_VALUE,
            (long) Integer.MIN_VALUE,
            Long.MAX_VALUE,
            Long.MIN_VALUE);
    private static final List<ByteString> CONTENTS = List.of(
            ByteString.EMPTY,
            ByteString.copyFromUtf8("a"),
            ByteString.copyFromUtf8("b"),
            ByteString.copyFromUtf8("c"),
            ByteString.copyFrom(new byte[1]),
            ByteString.copyFrom(new byte[] {-1, -1}),
            ByteString.copyFrom(new byte[20_000]));
    private static final List<String> TEXTS = List.of(
            "",
            "x",
            "3.7.0",
            "3.",
            "3.6.x",
            "-1.0.0",
            "99999999999.0.0",
            "http://10.0.0.1:2380",
            "\0\uffff",
            "y".repeat(20_000));

    private final Random random;

    AnyMessages(Random random) {
        this.random = random;
    }

    /** For each field, those of messages inside included, and each kind of value: the base with this one field changed. */
    static List<Message> eachFieldOf(Message base) {
        List<Message> changed = new ArrayList<>();
        for (FieldDescriptor field : base.getDescriptorForType().getFields()) {
            changed.add(base.toBuilder().clearField(field).build());
            for (Object value : values(base, field)) {
                Message.Builder builder = base.toBuilder();
                changed.add(
                        field.isRepeated()
                                ? builder.addRepeatedField(field, value).build()
                                : builder.setField(field, value).build());
            }
            if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                addInner(base, field, changed);
            }
        }
        return changed;
    }

    private static void addInner(Message base, FieldDescriptor field, List<Message> changed) {
        if (!field.isRepeated()) {
            if (base.hasField(field)) {
                eachFieldOf((Message) base.getField(field))
                        .forEach(inner -> changed.add(
                                base.toBuilder().setField(field, inner).build()));
            }
            return;
        }
        for (int i = 0; i < base.getRepeatedFieldCount(field); i++) {
            int index = i;
            eachFieldOf((Message) base.getRepeatedField(field, i))
                    .forEach(inner -> changed.add(base.toBuilder()
                            .setRepeatedField(field, index, inner)
                            .build()));
        }
    }

    private static List<Object> values(Message base, FieldDescriptor field) {
        return switch (field.getJavaType()) {
            case INT -> NUMBERS.stream().<Object>map(Long::intValue).toList();
            case LONG -> List.copyOf(NUMBERS);
            case BOOLEAN -> List.of(true, false);
            case STRING -> List.copyOf(TEXTS);
            case BYTE_STRING -> List.copyOf(CONTENTS);
            case ENUM -> enumValues(field);
            case MESSAGE ->
                List.of(base.newBuilderForType().newBuilderForField(field).build());
            case FLOAT, DOUBLE -> throw new AssertionError("a replicated request got a fraction: " + field);
        };
    }

    private static List<Object> enumValues(FieldDescriptor field) {
        List<Object> values = new ArrayList<>(field.getEnumType().getValues());
        for (int unknown : new int[] {99, -1, Integer.MAX_VALUE, Integer.MIN_VALUE}) {
            EnumValueDescriptor value = field.getEnumType().findValueByNumberCreatingIfUnknown(unknown);
            values.add(value);
        }
        return values;
    }

    /** A message with some of its fields set. */
    Message any(Message prototype, int depthLeft) {
        Message.Builder builder = prototype.newBuilderForType();
        Descriptor type = prototype.getDescriptorForType();
        for (FieldDescriptor field : type.getFields()) {
            if (random.nextInt(3) == 0) {
                continue;
            }
            int count = field.isRepeated() ? random.nextInt(4) : 1;
            for (int i = 0; i < count; i++) {
                Object value = value(builder, field, depthLeft);
                if (field.isRepeated()) {
                    builder.addRepeatedField(field, value);
                } else {
                    builder.setField(field, value);
                }
            }
        }
        if (random.nextInt(10) == 0) {
            builder.setUnknownFields(UnknownFieldSet.newBuilder()
                    .addField(
                            1 + random.nextInt(2_000),
                            UnknownFieldSet.Field.newBuilder()
                                    .addVarint(random.nextLong())
                                    .build())
                    .build());
        }
        return builder.build();
    }

    private Object value(Message.Builder owner, FieldDescriptor field, int depthLeft) {
        if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
            Message empty = owner.newBuilderForField(field).build();
            return depthLeft == 0 ? empty : any(empty, depthLeft - 1);
        }
        List<Object> values = new ArrayList<>(values(owner.buildPartial(), field));
        Collections.shuffle(values, random);
        return values.get(0);
    }
}

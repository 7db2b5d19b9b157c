package io.kvorum.replication.codec;

import io.kvorum.replication.log.LogEntry;
import io.kvorum.replication.message.MessageChecks;
import io.kvorum.replication.message.PeerMessage;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.Experimental;
import io.kvorum.spi.MemberId;
import java.io.ByteArrayOutputStream;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Derives a wire format from records, so that a prototype needs no encoding code. A component may be a {@code long}, {@code int},
 * {@code boolean}, enum, {@code String}, {@link Bytes}, list or record. It copies payloads, and any change to the records changes the
 * format; a protocol that needs top speed or rolling upgrades implements {@link MessageCodec} itself.
 * Experimental until a third protocol, besides Raft and Paxos, uses it unchanged.
 */
@Experimental
public final class RecordCodec implements MessageCodec {
    private static final int FORMAT = 1;

    private final List<Class<?>> kinds = new ArrayList<>(List.of(
            PeerMessage.ForwardedProposals.class,
            PeerMessage.ProposalsRefused.class,
            PeerMessage.ReadIndexRequest.class,
            PeerMessage.ReadIndexResponse.class,
            PeerMessage.SnapshotOffer.class));
    private final List<Layout> layouts;

    private record Layout(BiConsumer<ByteArrayOutputStream, Object> writer, Function<ByteBuffer, Object> reader) {}

    /** Covers the shared messages and the records of a sealed interface; throws {@link IllegalArgumentException} for other types. */
    public RecordCodec(Class<? extends PeerMessage> messages) {
        if (!messages.isSealed()) {
            throw new IllegalArgumentException(messages.getName() + " must be a sealed interface of records");
        }
        Stream.of(messages.getPermittedSubclasses())
                .sorted(Comparator.comparing(Class::getName))
                .forEach(kinds::add);
        layouts = kinds.stream().map(RecordCodec::layout).toList();
    }

    @Override
    public Encoded encode(PeerMessage message) {
        int kind = kinds.indexOf(message.getClass());
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(FORMAT);
        out.write(kind);
        layouts.get(kind).writer().accept(out, message);
        return new Encoded(Bytes.wrap(out.toByteArray()), new Bytes[0]);
    }

    @Override
    public PeerMessage decode(MemberId from, Bytes encoded) {
        PeerMessage message = parse(encoded);
        MessageChecks.check(message);
        if (message instanceof PeerMessage.WithEntries batch) {
            long index = batch.previousIndex();
            for (LogEntry entry : batch.entries()) {
                MessageChecks.require(entry.index() == ++index, "entry indexes are not consecutive");
            }
        }
        return message;
    }

    /** Parses a message without validating its fields; throws a {@link RuntimeException} if it is malformed. */
    public PeerMessage parse(Bytes encoded) {
        ByteBuffer in = encoded.toByteBuffer();
        MessageChecks.require(in.get() == FORMAT, "unknown message format");
        PeerMessage message = (PeerMessage) layouts.get(in.get()).reader().apply(in);
        MessageChecks.require(!in.hasRemaining(), "it has trailing bytes");
        return message;
    }

    private static Layout layout(Type type) {
        if (type == long.class) {
            return new Layout((out, value) -> write(out, (long) value, Long.BYTES), ByteBuffer::getLong);
        } else if (type == int.class) {
            return new Layout((out, value) -> write(out, (int) value, Integer.BYTES), ByteBuffer::getInt);
        } else if (type == boolean.class) {
            return new Layout((out, value) -> out.write((boolean) value ? 1 : 0), in -> in.get() == 1);
        } else if (type == Bytes.class) {
            return new Layout((out, value) -> write(out, (Bytes) value), RecordCodec::bytes);
        } else if (type == String.class) {
            return new Layout(
                    (out, value) -> write(out, Bytes.utf8((String) value)),
                    in -> bytes(in).toUtf8());
        } else if (type instanceof ParameterizedType list && list.getRawType() == List.class) {
            return listLayout(layout(list.getActualTypeArguments()[0]));
        } else if (type instanceof Class<?> kind && kind.isEnum()) {
            List<?> constants = List.of(kind.getEnumConstants());
            return new Layout((out, value) -> out.write(constants.indexOf(value)), in -> constants.get(in.get()));
        } else if (type instanceof Class<?> kind && kind.isRecord()) {
            return recordLayout(kind);
        }
        throw new IllegalArgumentException("RecordCodec cannot encode " + type.getTypeName());
    }

    private static Layout listLayout(Layout item) {
        return new Layout(
                (out, value) -> {
                    List<?> items = (List<?>) value;
                    write(out, items.size(), Integer.BYTES);
                    items.forEach(each -> item.writer().accept(out, each));
                },
                in -> Stream.generate(() -> item.reader().apply(in))
                        .limit(length(in))
                        .toList());
    }

    private static Layout recordLayout(Class<?> kind) {
        Method[] accessors = Stream.of(kind.getRecordComponents())
                .map(RecordComponent::getAccessor)
                .toArray(Method[]::new);
        Class<?>[] types = Stream.of(accessors).map(Method::getReturnType).toArray(Class<?>[]::new);
        List<Layout> fields = Stream.of(accessors)
                .map(accessor -> layout(accessor.getGenericReturnType()))
                .toList();
        Constructor<?> constructor = reflect(() -> kind.getDeclaredConstructor(types));
        constructor.setAccessible(true);
        AccessibleObject.setAccessible(accessors, true);
        return new Layout(
                (out, value) -> {
                    for (int i = 0; i < accessors.length; i++) {
                        Method accessor = accessors[i];
                        fields.get(i).writer().accept(out, reflect(() -> accessor.invoke(value)));
                    }
                },
                in -> {
                    Object[] values = new Object[types.length];
                    Arrays.setAll(values, i -> fields.get(i).reader().apply(in));
                    return reflect(() -> constructor.newInstance(values));
                });
    }

    private static <T> T reflect(Callable<T> call) {
        try {
            return call.call();
        } catch (Exception failure) {
            throw new IllegalArgumentException("cannot read or create a message record", failure);
        }
    }

    private static void write(ByteArrayOutputStream out, long value, int bytes) {
        out.write(ByteBuffer.allocate(Long.BYTES).putLong(value).array(), Long.BYTES - bytes, bytes);
    }

    private static void write(ByteArrayOutputStream out, Bytes value) {
        write(out, value.length(), Integer.BYTES);
        out.write(value.array(), value.offset(), value.length());
    }

    private static Bytes bytes(ByteBuffer in) {
        byte[] bytes = new byte[length(in)];
        in.get(bytes);
        return Bytes.wrap(bytes);
    }

    private static int length(ByteBuffer in) {
        int length = in.getInt();
        MessageChecks.require(length >= 0 && length <= in.remaining(), "it is truncated");
        return length;
    }
}

package io.kvorum.transport.grpc;

import io.grpc.InternalMetadata;
import io.grpc.Metadata;
import io.kvorum.transport.grpc.wire.CallHeaders;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The headers of a grpc-java call, read from their bytes. The getters of {@link Metadata} need a key object for each name, take the last of
 * repeated values where etcd takes the first, and hide bytes that are not ASCII.
 */
final class MetadataHeaders extends CallHeaders {
    /** Names and values, alternating. */
    private final byte[][] fields;

    MetadataHeaders(Metadata metadata) {
        this.fields = InternalMetadata.serialize(metadata);
    }

    @Override
    protected @Nullable String first(String name) {
        for (int i = 0; i < fields.length; i += 2) {
            if (fields[i].length == name.length() && name.equals(text(fields[i]))) {
                return text(fields[i + 1]);
            }
        }
        return null;
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    @Override
    public Optional<String> text(String name) {
        return Optional.ofNullable(first(name));
    }

    @Override
    public int size() {
        int size = 0;
        for (byte[] field : fields) {
            size += field.length;
        }
        return size;
    }
}

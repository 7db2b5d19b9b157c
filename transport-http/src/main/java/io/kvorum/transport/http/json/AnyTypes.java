package io.kvorum.transport.http.json;

import com.google.protobuf.AnyProto;
import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DurationProto;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.EmptyProto;
import com.google.protobuf.FieldMaskProto;
import com.google.protobuf.Message;
import com.google.protobuf.StructProto;
import com.google.protobuf.TimestampProto;
import com.google.protobuf.WrappersProto;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;

/**
 * The types that an {@code Any} may hold in JSON: those of a {@code .proto} file and its imports, and the well-known types. Each service
 * has its own, because two plug-ins may use one name for different types.
 */
public record AnyTypes(FileDescriptor file) {
    static final String TYPE_MEMBER = "@type";

    /** More than {@code protoc} allows for nested definitions. */
    private static final int NESTING_MAX = 100;

    static AnyTypes beside(Message message) {
        return new AnyTypes(message.getDescriptorForType().getFile());
    }

    Optional<Descriptor> find(String typeUrl) {
        String name = typeUrl.substring(typeUrl.lastIndexOf('/') + 1);
        Queue<FileDescriptor> files = new ArrayDeque<>(List.of(
                file,
                AnyProto.getDescriptor(),
                DurationProto.getDescriptor(),
                EmptyProto.getDescriptor(),
                FieldMaskProto.getDescriptor(),
                StructProto.getDescriptor(),
                TimestampProto.getDescriptor(),
                WrappersProto.getDescriptor()));
        Set<FileDescriptor> seen = new HashSet<>(files);
        while (!files.isEmpty()) {
            FileDescriptor next = files.remove();
            Optional<Descriptor> found = findIn(next, name);
            if (found.isPresent()) {
                return found;
            }
            next.getDependencies().stream().filter(seen::add).forEach(files::add);
        }
        return Optional.empty();
    }

    private static Optional<Descriptor> findIn(FileDescriptor file, String fullName) {
        String prefix = file.getPackage().isEmpty() ? "" : file.getPackage() + ".";
        if (!fullName.startsWith(prefix)) {
            return Optional.empty();
        }
        String[] names = fullName.substring(prefix.length()).split("\\.", NESTING_MAX);
        Descriptor type = file.findMessageTypeByName(names[0]);
        for (int i = 1; type != null && i < names.length; i++) {
            type = type.findNestedTypeByName(names[i]);
        }
        return Optional.ofNullable(type);
    }

    /** The message in an {@code Any}; empty if its type is unknown or its bytes are not such a message. */
    Optional<Message> unpack(Message any) {
        return find(typeUrl(any)).flatMap(type -> {
            ByteString bytes =
                    (ByteString) any.getField(any.getDescriptorForType().findFieldByName("value"));
            CodedInputStream in = bytes.newCodedInput();
            in.enableAliasing(true); // Otherwise each level of nested Anys would copy all inner ones.
            try {
                return Optional.of(DynamicMessage.newBuilder(type).mergeFrom(in).buildPartial());
            } catch (IOException malformed) {
                return Optional.empty();
            }
        });
    }

    static String typeUrl(Message any) {
        return (String) any.getField(any.getDescriptorForType().findFieldByName("type_url"));
    }
}

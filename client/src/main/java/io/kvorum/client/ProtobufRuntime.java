package io.kvorum.client;

import com.google.protobuf.MessageLite;
import com.google.protobuf.RuntimeVersion;
import io.kvorum.api.etcdserverpb.ResponseHeader;
import java.security.CodeSource;

/** Detects a protobuf-java that is older than the generated messages, which an application's dependency management can cause. */
final class ProtobufRuntime {
    /** Compile-time constants: this is the version of the build, and it needs no class that an older runtime lacks. */
    private static final String BUILT_WITH =
            RuntimeVersion.MAJOR + "." + RuntimeVersion.MINOR + "." + RuntimeVersion.PATCH;

    private ProtobufRuntime() {}

    /** @throws IllegalStateException if the messages cannot be loaded */
    static void check() {
        try {
            // Every call loads this class anyway.
            var unused = ResponseHeader.getDefaultInstance();
        } catch (LinkageError incompatible) {
            CodeSource source = MessageLite.class.getProtectionDomain().getCodeSource();
            throw new IllegalStateException(
                    "kvorum-client cannot load its messages with the protobuf-java on the class path"
                            + (source == null ? "" : " (" + source.getLocation() + ")")
                            + ". Set the version of com.google.protobuf:protobuf-java to " + BUILT_WITH
                            + " or a later 4.x in your build's dependency management",
                    incompatible);
        }
    }
}

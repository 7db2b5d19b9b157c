package io.kvorum.transport.grpc.http2;

import io.kvorum.spi.config.Config;
import io.kvorum.transport.grpc.GrpcSettings;
import io.kvorum.transport.grpc.TestNode;
import java.util.List;

/** The two HTTP/2 implementations of the client port. */
enum Stack {
    BUILT_IN,
    GRPC_JAVA;

    TestNode serve() {
        Config config = Config.builder(GrpcSettings.KEYS)
                .set(GrpcSettings.REFLECTION, this == GRPC_JAVA)
                .build();
        return new TestNode(config, List.of("http://127.0.0.1:0")).serve();
    }
}

package io.kvorum.transport.grpc;

import io.kvorum.spi.client.ClientTransportFactory;

/** The two gRPC client transports, for tests in any package. */
public enum Stack {
    DIRECT,
    GRPC_JAVA;

    public ClientTransportFactory factory() {
        return new GrpcTransportFactory(this == DIRECT ? Http2Stack.DIRECT : Http2Stack.GRPC_JAVA);
    }

    public TestNode serve() {
        return new TestNode(this).serve();
    }
}

package io.kvorum.transport.grpc;

/** The HTTP/2 implementations that can serve gRPC clients. Each is a client transport of its own. */
enum Http2Stack {
    GRPC_JAVA("grpc"),
    DIRECT("grpc-direct");

    private final String transportName;

    Http2Stack(String transportName) {
        this.transportName = transportName;
    }

    String transportName() {
        return transportName;
    }
}

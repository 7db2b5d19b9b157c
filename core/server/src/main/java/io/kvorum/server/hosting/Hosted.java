package io.kvorum.server.hosting;

/** Stands for the services of all plug-ins in {@link io.kvorum.api.rpc.Services}. Only the rows lead to them. */
enum Hosted {
    SERVICES
}

package io.kvorum.transport.netty;

import io.kvorum.spi.client.ClientTransport;
import io.kvorum.spi.client.ClientTransportContext;
import io.kvorum.spi.client.Connection;
import io.kvorum.spi.client.ConnectionHandler;
import io.kvorum.spi.client.ListenUrls;
import io.kvorum.spi.client.ListenerService;
import java.util.function.Function;

/** The SPI's listener service, on the threads and within the limits of the member's {@link ClientListener}. */
public final class NettyListenerService implements ListenerService {
    @Override
    public ClientTransport listen(
            ClientTransportContext context, ListenUrls urls, Function<Connection, ConnectionHandler> handlers) {
        return new HandlerTransport(context, urls, handlers, false);
    }

    @Override
    public ClientTransport listenAndGreet(
            ClientTransportContext context, ListenUrls urls, Function<Connection, ConnectionHandler> handlers) {
        return new HandlerTransport(context, urls, handlers, true);
    }

    @Override
    public ClientTransport listenForDatagrams(
            ClientTransportContext context, ListenUrls urls, Function<Connection, ConnectionHandler> handlers) {
        return new DatagramTransport(context, urls, handlers);
    }
}

package io.kvorum.server;

import io.kvorum.client.ClientBuilder;
import io.kvorum.client.EtcdClient;
import io.kvorum.server.clients.ServedAddress;
import io.kvorum.server.config.setting.UrlList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** The client that an embedded member owns, created on first use. Thread-safe. */
final class MemberClient implements AutoCloseable {
    private final List<ServedAddress> addresses;
    private final Optional<Consumer<ClientBuilder>> options;
    private Optional<EtcdClient> client = Optional.empty();
    private final CompletableFuture<String> halted = new CompletableFuture<>();
    private boolean closed;

    MemberClient(List<ServedAddress> addresses, Optional<Consumer<ClientBuilder>> options) {
        this.addresses = addresses;
        this.options = options;
    }

    /** Replaces a wildcard address with the loopback address. */
    static String connectable(String listenUrl) {
        return listenUrl.replaceFirst("//(0\\.0\\.0\\.0|\\[::]):", "//127.0.0.1:");
    }

    synchronized EtcdClient get() {
        if (closed) {
            throw new IllegalStateException("the embedded server is closed");
        }
        if (client.isEmpty()) {
            ClientBuilder builder = EtcdClient.to(List.of(endpoint()));
            options.ifPresent(configure -> configure.accept(builder));
            client = Optional.of(builder.build());
            halted.thenAccept(client.get()::close);
        }
        return client.get();
    }

    /** Makes the client fail with this message, even if it is created later. */
    void fail(String reason) {
        halted.complete(reason);
    }

    String endpoint() {
        String url = addresses.stream()
                .filter(address -> List.of(address.traffic().split("\\+")).contains("grpc"))
                .map(ServedAddress::url)
                .min(Comparator.comparing(UrlList::isSecure))
                .orElseThrow(() -> new IllegalStateException("client() needs gRPC, which this member does not serve;"
                        + " add the dependency io.kvorum:kvorum-transport-grpc, and include grpc in the setting"
                        + " client-transports"));
        if (UrlList.isSecure(url) && options.isEmpty()) {
            throw new IllegalStateException("this member serves clients only with TLS (" + url + "); before start(),"
                    + " call clientOptions(client -> client.tls(TlsOptions.usual().withAuthorities(caFile)))");
        }
        return connectable(url);
    }

    @Override
    public void close() {
        Optional<EtcdClient> created;
        synchronized (this) {
            closed = true;
            created = client;
        }
        // Outside the lock: closing runs the application's callbacks, which may call get().
        created.ifPresent(EtcdClient::close);
    }
}

package io.kvorum.docs.examples;

// region page
import com.google.protobuf.ByteString;
import io.kvorum.api.ClientStream;
import io.kvorum.api.KeepAliveStream;
import io.kvorum.api.Kv;
import io.kvorum.api.Lease;
import io.kvorum.api.Reply;
import io.kvorum.api.Watch;
import io.kvorum.api.WatchStream;
import io.kvorum.api.answer.RangeAnswer;
import io.kvorum.api.answer.Rows;
import io.kvorum.api.answer.WatchAnswer;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.Retry;
import io.kvorum.api.error.StatusCode;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.LeaseKeepAliveRequest;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.WatchCreateRequest;
import io.kvorum.api.etcdserverpb.WatchRequest;
import io.kvorum.api.rpc.Services;
import io.kvorum.spi.client.ClientCall;
import java.util.stream.Collectors;

/** Translates the lines of one client into service calls. Used by a single thread. */
final class LineCommands {
    private final Services services;
    private final ClientCall streams;
    private final LineConnection client;
    private WatchStream changes;
    private KeepAliveStream renewals;

    /** @param streams the call that owns the watch and keep-alive streams */
    LineCommands(Services services, ClientCall streams, LineConnection client) {
        this.services = services;
        this.streams = streams;
        this.client = client;
    }

    void handle(ClientCall call, String[] words) {
        try {
            switch (words[0]) {
                case "put" -> find(Kv.class).put(call, put(words), reply(call).from(done -> "ok"));
                case "get" -> find(Kv.class).range(call, get(words), reply(call).from(LineCommands::value));
                case "grant" ->
                    find(Lease.class).grant(call, grant(words), reply(call).from(lease -> "lease " + lease.getID()));
                case "renew" -> send(call, renewals(), renewal(words));
                case "watch" -> send(call, changes(), watcher(words));
                default -> throw KvorumException.withText(StatusCode.UNIMPLEMENTED, "unknown command", Retry.NEVER);
            }
        } catch (ArrayIndexOutOfBoundsException | NumberFormatException malformed) {
            client.answer(call, "error 3 malformed command");
        } catch (KvorumException refusal) {
            client.answer(call, LineConnection.error(refusal));
        }
    }

    /** Acknowledges the request; the responses of the stream follow on separate lines. */
    private <Q> void send(ClientCall call, ClientStream<Q> stream, Q request) {
        client.awaitDemand(stream);
        client.answer(call, "ok");
        stream.request(request);
    }

    private <S> S find(Class<S> service) {
        return services.find(service)
                .orElseThrow(() -> KvorumException.withText(
                        StatusCode.UNIMPLEMENTED, "no service " + service.getSimpleName(), Retry.NEVER)); // CLI-6
    }

    private Reply<String> reply(ClientCall call) {
        return Reply.of(
                line -> client.answer(call, line), failure -> client.answer(call, LineConnection.error(failure)));
    }

    private static PutRequest put(String[] words) {
        return PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(words[1]))
                .setValue(ByteString.copyFromUtf8(words[2]))
                .setLease(words.length > 3 ? Long.parseLong(words[3]) : 0)
                .build();
    }

    private static RangeRequest get(String[] words) {
        return RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(words[1]))
                .build();
    }

    private static String value(RangeAnswer found) {
        return found.rows().isEmpty() ? "none" : Rows.value(found.rows().get(0)).toStringUtf8();
    }

    private static LeaseGrantRequest grant(String[] words) {
        return LeaseGrantRequest.newBuilder().setTTL(Long.parseLong(words[1])).build();
    }

    private static LeaseKeepAliveRequest renewal(String[] words) {
        return LeaseKeepAliveRequest.newBuilder()
                .setID(Long.parseLong(words[1]))
                .build();
    }

    /** All leases of the client share one keep-alive stream. */
    private KeepAliveStream renewals() {
        if (renewals == null) {
            renewals = find(Lease.class)
                    .keepAlive(
                            streams,
                            client.sink(renewed -> "lease " + renewed.getID() + " has " + renewed.getTTL() + " s"));
            renewals.onDemand(client::signalDemand);
        }
        return renewals;
    }

    private static WatchRequest watcher(String[] words) {
        return WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder().setKey(ByteString.copyFromUtf8(words[1])))
                .build();
    }

    /** All watches of the client share one stream. */
    private WatchStream changes() {
        if (changes == null) {
            changes = find(Watch.class).open(streams, client.sink(LineCommands::lines));
            changes.onDemand(client::signalDemand);
        }
        return changes;
    }

    private static String lines(WatchAnswer answer) {
        if (answer.canceled()) {
            return "error 1 " + answer.cancelReason();
        }
        return answer.toMessage().getEventsList().stream()
                .map(event -> event.getType() + " " + event.getKv().getKey().toStringUtf8() + " "
                        + event.getKv().getValue().toStringUtf8())
                .collect(Collectors.joining("\n"));
    }

    void close() {
        if (renewals != null) {
            renewals.close();
        }
        if (changes != null) {
            changes.close();
        }
    }
}
// endregion

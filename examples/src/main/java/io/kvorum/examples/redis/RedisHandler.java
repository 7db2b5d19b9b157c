package io.kvorum.examples.redis;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.protobuf.ByteString;
import io.kvorum.api.Auth;
import io.kvorum.api.Kv;
import io.kvorum.api.Lease;
import io.kvorum.api.Watch;
import io.kvorum.api.answer.Rows;
import io.kvorum.api.answer.WatchAnswer;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.etcdserverpb.AuthenticateRequest;
import io.kvorum.api.etcdserverpb.DeleteRangeRequest;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.api.etcdserverpb.WatchRequest;
import io.kvorum.spi.client.Connection;
import io.kvorum.spi.client.ConnectionHandler;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

// region page
/** Translates the commands of one connection into service calls. */
final class RedisHandler implements ConnectionHandler {
    private static final String NIL = "$-1";
    private final Connection connection;
    private final Queue<ByteString> unconfirmed = new ArrayDeque<>();
    private Connection.@Nullable Requests<WatchRequest> watches;
    private int subscriptions;

    RedisHandler(Connection connection) {
        this.connection = connection;
    }

    @Override
    public void onBytes(ByteBuffer input) {
        List<ByteString> words = Resp.read(input);
        if (words.isEmpty()) {
            return;
        }
        String command = words.get(0).toStringUtf8().toUpperCase(Locale.ROOT);
        if (command.equals("SUBSCRIBE") && words.size() >= 2) {
            words.stream().skip(1).forEach(this::subscribe);
        } else if (command.equals("UNSUBSCRIBE") && words.size() == 1 && watches != null) {
            watches.cancel();
            watches = null;
            unconfirmed.clear();
            subscriptions = 0;
            send("*3", "$11", "unsubscribe", NIL, ":0");
        } else if (command.equals("SET") && words.size() >= 3) {
            set(PutRequest.newBuilder().setKey(words.get(1)).setValue(words.get(2)), words.subList(3, words.size()));
        } else if (command.equals("GET") && words.size() == 2) {
            var get = RangeRequest.newBuilder().setKey(words.get(1)).build();
            connection.call(connection.service(Kv.class)::range, get, found -> {
                send(found.count() == 0 ? NIL : bulk(Rows.value(found.rows().get(0))));
            });
        } else if (command.equals("DEL") && words.size() == 2) {
            var delete = DeleteRangeRequest.newBuilder().setKey(words.get(1)).build();
            connection.call(connection.service(Kv.class)::deleteRange, delete, done -> send(":" + done.deleted()));
        } else if (command.equals("AUTH") && watches != null) {
            send("-ERR unsubscribe before AUTH"); // The stream would keep the previous user's permissions.
        } else if (command.equals("AUTH") && words.size() == 3) {
            logIn(words.get(1).toStringUtf8(), words.get(2).toStringUtf8());
        } else {
            send("-ERR unknown command, or wrong number of arguments");
        }
    }

    private void logIn(String user, String password) {
        var login = AuthenticateRequest.newBuilder().setName(user).setPassword(password);
        connection.call(connection.service(Auth.class)::authenticate, login.build(), response -> {
            connection.useToken(response.getToken());
            send("+OK");
        });
    }

    private void set(PutRequest.Builder put, List<ByteString> words) {
        List<String> options = new ArrayList<>();
        words.forEach(word -> options.add(word.toStringUtf8().toUpperCase(Locale.ROOT)));
        boolean ifAbsent = options.remove("NX");
        if (options.isEmpty()) {
            put(put, ifAbsent);
            return;
        }
        Resp.require(options.size() == 2 && String.join(" ", options).matches("EX [1-9][0-9]{0,8}"), "syntax error");
        var grant = LeaseGrantRequest.newBuilder().setTTL(Long.parseLong(options.get(1)));
        Lease leases = connection.service(Lease.class);
        connection.call(leases::grant, grant.build(), lease -> put(put.setLease(lease.getID()), ifAbsent));
    }

    private void put(PutRequest.Builder put, boolean ifAbsent) {
        Kv kv = connection.service(Kv.class);
        if (ifAbsent) {
            var txn = TxnRequest.newBuilder();
            txn.addCompareBuilder().setKey(put.getKey()).setVersion(0);
            txn.addSuccessBuilder().setRequestPut(put);
            connection.call(kv::txn, txn.build(), done -> send(done.succeeded() ? "+OK" : NIL));
        } else {
            connection.call(kv::put, put.build(), done -> send("+OK"));
        }
    }

    private void subscribe(ByteString key) {
        if (watches == null) {
            watches = connection.openStream(connection.service(Watch.class)::open, this::publish);
        }
        var request = WatchRequest.newBuilder();
        request.getCreateRequestBuilder().setKey(key);
        unconfirmed.add(key);
        watches.send(request.build());
    }

    private void publish(WatchAnswer response) {
        if (response.canceled()) {
            send("-ERR subscription cancelled: " + response.cancelReason());
            connection.close();
        } else if (response.created()) {
            send("*3", "$9", "subscribe", bulk(unconfirmed.remove()), ":" + ++subscriptions);
        }
        for (var event : response.toMessage().getEventsList()) {
            var pair = event.getKv();
            send("*3", "$7", "message", bulk(pair.getKey()), bulk(pair.getValue()));
        }
    }

    @Override
    public void onError(KvorumException error) {
        send("-ERR " + error.text().replaceAll("[^ -~]", "?"));
    }

    /** ISO 8859-1 maps each byte to one character, so binary values are preserved. */
    private static String bulk(ByteString value) {
        return "$" + value.size() + "\r\n" + value.toString(ISO_8859_1);
    }

    private void send(String... lines) {
        connection.write((String.join("\r\n", lines) + "\r\n").getBytes(ISO_8859_1));
    }
}
// endregion

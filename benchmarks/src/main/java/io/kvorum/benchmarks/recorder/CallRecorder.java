package io.kvorum.benchmarks.recorder;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.grpc.Metadata;
import io.grpc.Status;
import io.kvorum.api.etcdserverpb.AuthenticateRequest;
import io.kvorum.api.etcdserverpb.AuthenticateResponse;
import io.kvorum.benchmarks.endpoint.Endpoint;
import io.kvorum.benchmarks.recording.Entry;
import io.kvorum.benchmarks.recording.Methods;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;

/** Turns the messages of calls into entries without secrets. Tokens stay in memory, to tell each call's user. Thread-safe. */
final class CallRecorder {
    private static final Metadata.Key<String> AUTHORIZATION =
            Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);
    private static final Set<String> SECRET_FIELDS = Set.of("password", "hashedPassword", "token");

    private final EntryQueue entries;
    private final String userWithoutToken;
    private final AtomicLong calls = new AtomicLong();
    private final Cache<String, String> usersByToken =
            CacheBuilder.newBuilder().maximumSize(100_000).build();

    CallRecorder(EntryQueue entries, String userWithoutToken) {
        this.entries = entries;
        this.userWithoutToken = userWithoutToken;
    }

    Call open(int connection, String method, Metadata headers) {
        String token = headers.containsKey(Endpoint.TOKEN) ? headers.get(Endpoint.TOKEN) : headers.get(AUTHORIZATION);
        String user = token == null
                ? userWithoutToken
                : Objects.requireNonNullElse(usersByToken.getIfPresent(token), Entry.ADMINISTRATOR);
        Call call = new Call(calls.incrementAndGet(), method);
        entries.add(new Entry.Open(call.id, entries.micros(), connection, user, method), method.length());
        return call;
    }

    final class Call {
        private final long id;
        private final String method;
        private volatile String loginName = Entry.ADMINISTRATOR;

        private Call(long id, String method) {
            this.id = id;
            this.method = method;
        }

        void request(byte[] message) {
            ByteString kept = withoutSecrets(message, Methods::request);
            entries.add(new Entry.Request(id, entries.micros(), kept), kept.size());
        }

        void response(byte[] message) {
            ByteString kept = withoutSecrets(message, Methods::response);
            entries.add(new Entry.Response(id, entries.micros(), kept), kept.size());
        }

        void close(Status status) {
            String description = Objects.requireNonNullElse(status.getDescription(), "");
            entries.add(new Entry.Close(id, entries.micros(), status.getCode(), description), description.length());
        }

        private ByteString withoutSecrets(byte[] bytes, BiFunction<String, ByteString, Message> parser) {
            // A snapshot holds the hashes of passwords, and an unknown method may hold anything.
            if (method.equals(Methods.SNAPSHOT) || Methods.find(method).isEmpty()) {
                return ByteString.EMPTY;
            }
            if (!method.startsWith(Methods.AUTH)) {
                return ByteString.copyFrom(bytes);
            }
            Message message;
            try {
                message = parser.apply(method, ByteString.copyFrom(bytes));
            } catch (IllegalArgumentException malformed) {
                return ByteString.EMPTY;
            }
            if (message instanceof AuthenticateRequest login) {
                loginName = login.getName();
            } else if (message instanceof AuthenticateResponse login) {
                usersByToken.put(login.getToken(), loginName);
            }
            Message.Builder kept = message.newBuilderForType();
            message.getAllFields().forEach((field, value) -> {
                if (!SECRET_FIELDS.contains(field.getName())) {
                    kept.setField(field, value);
                }
            });
            return kept.build().toByteString();
        }
    }
}

package io.kvorum.transport.http.v2.auth;

import com.fasterxml.jackson.core.JsonGenerator;
import com.google.protobuf.Message;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.v2.AuthAnswer;
import io.kvorum.api.v2.AuthV2;
import io.kvorum.api.v2.AuthView;
import io.kvorum.api.v2pb.AuthChangeRequest;
import io.kvorum.api.v2pb.KeyPatterns;
import io.kvorum.api.v2pb.RoleRequest;
import io.kvorum.api.v2pb.UserRequest;
import io.kvorum.transport.http.exchange.HttpAnswer;
import io.kvorum.transport.http.exchange.HttpExchange;
import io.kvorum.transport.http.exchange.HttpHandler;
import io.kvorum.transport.http.exchange.HttpStatus;
import io.kvorum.transport.http.json.BytesForm;
import io.kvorum.transport.http.json.JsonSyntaxException;
import io.kvorum.transport.http.json.MessageReader;
import io.kvorum.transport.http.v2.document.FailedCalls;
import io.kvorum.transport.http.v2.document.MessageAnswers;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** {@code /v2/auth}: the switch, users and roles (V183-V203). */
public final class AuthPages {
    private static final String SWITCH = "/v2/auth/enable";
    private static final String USERS = "/v2/auth/users";
    private static final String ROLES = "/v2/auth/roles";
    private static final String CHANGEABLE = "GET,PUT,DELETE";

    private final AuthV2 auth;
    private final Guard guard;
    private final MessageAnswers answers;
    private final MessageReader reader = new MessageReader(BytesForm.BASE64);

    public AuthPages(AuthV2 auth, MessageAnswers answers) {
        this.auth = auth;
        this.guard = new Guard(auth);
        this.answers = answers;
    }

    /** Those that answer for one path. */
    public Map<String, HttpHandler> pages() {
        return Map.of(SWITCH, this::turn);
    }

    /** Those that answer for a path and for everything below it. */
    public Map<String, HttpHandler> trees() {
        return Map.of(
                USERS, exchange -> serve(exchange, USERS, new Users()),
                ROLES, exchange -> serve(exchange, ROLES, new Roles()));
    }

    /** Users or roles: things with names. */
    private interface Named {
        HttpAnswer list();

        HttpAnswer show(String name);

        /** Reads what the client wants; throws an {@link IllegalArgumentException} that says what is wrong with it. */
        AuthChangeRequest put(HttpExchange exchange, String name);

        AuthChangeRequest remove(String name);
    }

    private void turn(HttpExchange exchange) {
        RequestContext context = Logins.context(exchange);
        switch (exchange.method()) {
            case "GET" ->
                exchange.answer(answers.document(HttpStatus.OK, json -> {
                    json.writeStartObject();
                    json.writeBooleanField("enabled", auth.view().enabled());
                    json.writeEndObject();
                }));
            case "PUT", "DELETE" -> {
                AuthChangeRequest change = AuthChangeRequest.newBuilder()
                        .setEnable(exchange.method().equals("PUT"))
                        .build();
                guard.admit(exchange, context, () -> auth.change(context, change, reply(exchange)));
            }
            default -> exchange.answer(HttpAnswer.notAllowed(CHANGEABLE));
        }
    }

    private void serve(HttpExchange exchange, String prefix, Named things) {
        String rest = exchange.path().substring(prefix.length());
        String path = rest.endsWith("/") ? rest.substring(0, rest.length() - 1) : rest;
        String name = path.isEmpty() ? "" : path.substring(1);
        if (name.contains("/")) {
            exchange.answer(MessageAnswers.anonymous(HttpStatus.BAD_REQUEST, "Invalid path"));
            return;
        }
        RequestContext context = Logins.context(exchange);
        boolean known = name.isEmpty()
                ? exchange.isGet()
                : List.of(CHANGEABLE.split(",")).contains(exchange.method());
        if (!known) {
            exchange.answer(HttpAnswer.notAllowed(name.isEmpty() ? "GET" : CHANGEABLE));
            return;
        }
        guard.admit(exchange, context, () -> {
            if (exchange.isGet()) {
                exchange.answer(name.isEmpty() ? things.list() : things.show(name));
            } else if (exchange.method().equals("DELETE")) {
                auth.change(context, things.remove(name), reply(exchange));
            } else {
                put(exchange, context, things, name);
            }
        });
    }

    private void put(HttpExchange exchange, RequestContext context, Named things, String name) {
        AuthChangeRequest change;
        try {
            change = things.put(exchange, name);
        } catch (IllegalArgumentException wrong) {
            exchange.answer(answers.message(HttpStatus.BAD_REQUEST, wrong.getMessage()));
            return;
        }
        auth.change(context, change, reply(exchange));
    }

    private <Q extends Message> Q read(HttpExchange exchange, Q prototype) {
        try {
            List<Q> values = reader.readAll(exchange.takeBody(), prototype, exchange.memory());
            if (values.size() == 1) {
                return values.get(0);
            }
        } catch (JsonSyntaxException | KvorumException unreadable) {
            // Told as below, as etcd does.
        }
        throw new IllegalArgumentException("Invalid JSON in request body.");
    }

    private static void require(boolean condition, String complaint) {
        if (!condition) {
            throw new IllegalArgumentException(complaint);
        }
    }

    private Reply<AuthAnswer> reply(HttpExchange exchange) {
        return Reply.of(
                answer -> exchange.answer(answer(answer)),
                failure -> exchange.answer(FailedCalls.response(failure, answers::message)));
    }

    private HttpAnswer answer(AuthAnswer answer) {
        if (answer instanceof AuthAnswer.User user) {
            return answers.document(status(user.created()), json -> {
                json.writeStartObject();
                json.writeStringField("user", user.name());
                texts(json, "roles", user.roles());
                json.writeEndObject();
            });
        }
        if (answer instanceof AuthAnswer.Role role) {
            return answers.document(status(role.created()), json -> write(json, role.name(), role.permissions()));
        }
        if (answer instanceof AuthAnswer.Refusal refusal) {
            return answers.message(status(refusal.reason()), refusal.text());
        }
        return answers.withCluster(HttpAnswer.of(HttpStatus.OK, "application/json", ""));
    }

    private static HttpStatus status(boolean created) {
        return created ? HttpStatus.CREATED : HttpStatus.OK;
    }

    private static HttpStatus status(AuthAnswer.Reason reason) {
        return switch (reason) {
            case INVALID -> HttpStatus.BAD_REQUEST;
            case FORBIDDEN -> HttpStatus.FORBIDDEN;
            case NOT_FOUND -> HttpStatus.NOT_FOUND;
            case CONFLICT -> HttpStatus.CONFLICT;
        };
    }

    private static void write(JsonGenerator json, String name, AuthView.Role role) throws IOException {
        json.writeStartObject();
        json.writeStringField("role", name);
        json.writeObjectFieldStart("permissions");
        json.writeObjectFieldStart("kv");
        texts(json, "read", role.read());
        texts(json, "write", role.write());
        json.writeEndObject();
        json.writeEndObject();
        json.writeEndObject();
    }

    private static void texts(JsonGenerator json, String name, List<String> texts) throws IOException {
        if (texts == null) {
            json.writeNullField(name);
            return;
        }
        json.writeArrayFieldStart(name);
        for (String text : texts) {
            json.writeString(text);
        }
        json.writeEndArray();
    }

    private final class Users implements Named {
        @Override
        public HttpAnswer list() {
            AuthView view = auth.view();
            return answers.document(HttpStatus.OK, json -> {
                json.writeStartObject();
                if (view.users().isEmpty()) {
                    json.writeNullField("users");
                } else {
                    json.writeArrayFieldStart("users");
                    for (Map.Entry<String, List<String>> user : view.users().entrySet()) {
                        write(json, view, user.getKey(), user.getValue());
                    }
                    json.writeEndArray();
                }
                json.writeEndObject();
            });
        }

        /** Roles that do not exist are left out. */
        private void write(JsonGenerator json, AuthView view, String name, List<String> roles) throws IOException {
            List<String> known =
                    roles.stream().filter(view.roles()::containsKey).toList();
            json.writeStartObject();
            json.writeStringField("user", name);
            if (!known.isEmpty()) {
                json.writeArrayFieldStart("roles");
                for (String role : known) {
                    AuthPages.write(json, role, view.roles().get(role));
                }
                json.writeEndArray();
            }
            json.writeEndObject();
        }

        @Override
        public HttpAnswer show(String name) {
            AuthView view = auth.view();
            List<String> roles = view.users().get(name);
            if (roles == null) {
                return answers.message(HttpStatus.NOT_FOUND, "auth: User " + name + " does not exist.");
            }
            return roles.stream()
                    .filter(role -> !view.roles().containsKey(role))
                    .findFirst()
                    .map(role -> answers.message(HttpStatus.NOT_FOUND, "auth: Role " + role + " does not exist."))
                    .orElseGet(() -> answers.document(HttpStatus.OK, json -> write(json, view, name, roles)));
        }

        @Override
        public AuthChangeRequest put(HttpExchange exchange, String name) {
            UserRequest user = read(exchange, UserRequest.getDefaultInstance());
            require(user.getUser().equals(name), "User JSON name does not match the name in the URL");
            require(
                    user.getRolesCount() == 0 || user.getGrantCount() + user.getRevokeCount() == 0,
                    "User JSON contains both roles and grant/revoke");
            return AuthChangeRequest.newBuilder().setPutUser(user).build();
        }

        @Override
        public AuthChangeRequest remove(String name) {
            return AuthChangeRequest.newBuilder().setRemoveUser(name).build();
        }
    }

    private final class Roles implements Named {
        @Override
        public HttpAnswer list() {
            return answers.document(HttpStatus.OK, json -> {
                json.writeStartObject();
                json.writeArrayFieldStart("roles");
                for (Map.Entry<String, AuthView.Role> role : auth.view().roles().entrySet()) {
                    write(json, role.getKey(), role.getValue());
                }
                json.writeEndArray();
                json.writeEndObject();
            });
        }

        @Override
        public HttpAnswer show(String name) {
            AuthView.Role role = auth.view().roles().get(name);
            return role == null
                    ? answers.message(HttpStatus.NOT_FOUND, "auth: Role " + name + " does not exist.")
                    : answers.document(HttpStatus.OK, json -> write(json, name, role));
        }

        @Override
        public AuthChangeRequest put(HttpExchange exchange, String name) {
            RoleRequest role = read(exchange, RoleRequest.getDefaultInstance());
            require(role.getRole().equals(name), "Role JSON name does not match the name in the URL");
            boolean changes = role.hasGrant() || role.hasRevoke();
            KeyPatterns all = role.getPermissions().getKv();
            require(
                    !changes || all.getReadCount() + all.getWriteCount() == 0,
                    "Role JSON contains both permissions and grant/revoke");
            return AuthChangeRequest.newBuilder().setPutRole(role).build();
        }

        @Override
        public AuthChangeRequest remove(String name) {
            return AuthChangeRequest.newBuilder().setRemoveRole(name).build();
        }
    }
}

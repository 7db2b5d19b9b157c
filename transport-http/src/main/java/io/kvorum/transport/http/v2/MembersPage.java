package io.kvorum.transport.http.v2;

import com.fasterxml.jackson.core.JsonGenerator;
import io.kvorum.api.Cluster;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.etcdserverpb.Member;
import io.kvorum.api.etcdserverpb.MemberAddRequest;
import io.kvorum.api.etcdserverpb.MemberAddResponse;
import io.kvorum.api.etcdserverpb.MemberListRequest;
import io.kvorum.api.etcdserverpb.MemberListResponse;
import io.kvorum.api.etcdserverpb.MemberRemoveRequest;
import io.kvorum.api.etcdserverpb.MemberRemoveResponse;
import io.kvorum.api.etcdserverpb.MemberUpdateRequest;
import io.kvorum.api.etcdserverpb.MemberUpdateResponse;
import io.kvorum.api.rpc.Services;
import io.kvorum.api.v2.NodeStatistics;
import io.kvorum.transport.http.exchange.HttpAnswer;
import io.kvorum.transport.http.exchange.HttpExchange;
import io.kvorum.transport.http.exchange.HttpHandler;
import io.kvorum.transport.http.exchange.HttpStatus;
import io.kvorum.transport.http.json.BytesForm;
import io.kvorum.transport.http.json.JsonSyntaxException;
import io.kvorum.transport.http.json.MessageReader;
import io.kvorum.transport.http.v2.auth.Guard;
import io.kvorum.transport.http.v2.auth.Logins;
import io.kvorum.transport.http.v2.document.FailedCalls;
import io.kvorum.transport.http.v2.document.MessageAnswers;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.function.Function;

/** {@code /v2/members} and everything below it: the members of the cluster, as v3 has them too (V151-V172). */
final class MembersPage implements HttpHandler {
    static final String PATH = "/v2/members";

    private static final String METHODS = "GET,POST,DELETE,PUT";
    private static final String JSON = "application/json";
    private static final HttpStatus GONE = new HttpStatus(410, "Gone");
    private static final HttpStatus UNSUPPORTED_MEDIA_TYPE = new HttpStatus(415, "Unsupported Media Type");
    private static final MemberListRequest ALL = MemberListRequest.getDefaultInstance();

    private final Services services;
    private final Cluster cluster;
    private final NodeStatistics node;
    private final Guard guard;
    private final MessageAnswers answers;
    private final MessageReader reader = new MessageReader(BytesForm.BASE64);

    /** @param services among them that of the cluster */
    MembersPage(Services services, NodeStatistics node, Guard guard) {
        this.services = services;
        this.cluster = services.find(Cluster.class).orElseThrow();
        this.node = node;
        this.guard = guard;
        this.answers = new MessageAnswers(node);
    }

    @Override
    public void handle(HttpExchange exchange) {
        String rest = exchange.path().substring(PATH.length());
        String id = rest.startsWith("/") ? rest.substring(1) : rest;
        RequestContext context = Logins.context(exchange);
        switch (exchange.method()) {
            case "GET" -> show(exchange, context, id);
            case "POST", "PUT", "DELETE" -> guard.admit(exchange, context, () -> change(exchange, context, id));
            default -> exchange.answer(HttpAnswer.notAllowed(METHODS));
        }
    }

    private void change(HttpExchange exchange, RequestContext context, String id) {
        if (exchange.method().equals("POST")) {
            add(exchange, context);
        } else if (id.isEmpty()) {
            exchange.answer(answers.withCluster(HttpAnswer.error(HttpStatus.METHOD_NOT_ALLOWED, "Method Not Allowed")));
        } else if (exchange.method().equals("PUT")) {
            update(exchange, context, id);
        } else {
            remove(exchange, context, id);
        }
    }

    private void show(HttpExchange exchange, RequestContext context, String what) {
        switch (what) {
            case "" -> cluster.memberList(context, ALL, reply(exchange, 0, this::list));
            case "leader" -> cluster.memberList(context, ALL, reply(exchange, 0, this::leader));
            default -> exchange.answer(answers.message(HttpStatus.NOT_FOUND, "Not found"));
        }
    }

    private HttpAnswer list(MemberListResponse members) {
        return answers.document(HttpStatus.OK, json -> {
            json.writeStartObject();
            json.writeArrayFieldStart("members");
            for (Member member : members.getMembersList()) {
                write(json, member);
            }
            json.writeEndArray();
            json.writeEndObject();
        });
    }

    private HttpAnswer leader(MemberListResponse members) {
        OptionalLong leader = node.leader();
        return members.getMembersList().stream()
                .filter(member -> leader.isPresent() && member.getID() == leader.getAsLong())
                .findFirst()
                .map(member -> answers.document(HttpStatus.OK, json -> write(json, member)))
                .orElseGet(() -> answers.message(HttpStatus.UNAVAILABLE, "During election"));
    }

    private static void write(JsonGenerator json, Member member) throws IOException {
        json.writeStartObject();
        json.writeStringField("id", Long.toHexString(member.getID()));
        json.writeStringField("name", member.getName());
        write(json, "peerURLs", member.getPeerURLsList());
        write(json, "clientURLs", member.getClientURLsList());
        json.writeEndObject();
    }

    private static void write(JsonGenerator json, String name, List<String> urls) throws IOException {
        json.writeArrayFieldStart(name);
        for (String url : urls) {
            json.writeString(url);
        }
        json.writeEndArray();
    }

    private void add(HttpExchange exchange, RequestContext context) {
        List<String> urls = peerUrls(exchange);
        if (urls != null) {
            services.call(
                    context,
                    MemberAddRequest.newBuilder().addAllPeerURLs(urls).build(),
                    reply(
                            exchange,
                            0,
                            (MemberAddResponse added) ->
                                    answers.document(HttpStatus.CREATED, json -> write(json, added.getMember()))));
        }
    }

    private void update(HttpExchange exchange, RequestContext context, String id) {
        OptionalLong member = memberId(exchange, id);
        List<String> urls = member.isEmpty() ? null : peerUrls(exchange);
        if (urls == null) {
            return;
        }
        if (node.isRemoved(member.getAsLong())) {
            exchange.answer(failed());
            return;
        }
        services.call(
                context,
                MemberUpdateRequest.newBuilder()
                        .setID(member.getAsLong())
                        .addAllPeerURLs(urls)
                        .build(),
                reply(exchange, member.getAsLong(), (MemberUpdateResponse updated) -> answers.done()));
    }

    private void remove(HttpExchange exchange, RequestContext context, String id) {
        OptionalLong member = memberId(exchange, id);
        if (member.isEmpty()) {
            return;
        }
        if (node.isRemoved(member.getAsLong())) {
            exchange.answer(
                    answers.message(GONE, "Member permanently removed: " + Long.toHexString(member.getAsLong())));
            return;
        }
        services.call(
                context,
                MemberRemoveRequest.newBuilder().setID(member.getAsLong()).build(),
                reply(exchange, member.getAsLong(), (MemberRemoveResponse removed) -> answers.done()));
    }

    /** The id in the path (V153); empty if it is none, which was answered then. */
    private OptionalLong memberId(HttpExchange exchange, String id) {
        try {
            if (id.charAt(0) != '+' && id.charAt(0) != '-') {
                return OptionalLong.of(Long.parseUnsignedLong(id, 16));
            }
        } catch (NumberFormatException noId) {
            // Answered as a member that is not there.
        }
        exchange.answer(unknown(id));
        return OptionalLong.empty();
    }

    /** What the body says; null if that is nothing, which was answered then. */
    private List<String> peerUrls(HttpExchange exchange) {
        String type = exchange.headers().get("Content-Type", "");
        int parameters = type.indexOf(';');
        String plain =
                parameters < 0 ? type : type.substring(0, parameters).strip().toLowerCase(Locale.ROOT);
        if (!plain.equals(JSON)) {
            exchange.answer(
                    answers.message(UNSUPPORTED_MEDIA_TYPE, "Bad Content-Type " + plain + ", accept application/json"));
            return null;
        }
        try {
            List<String> urls = reader.read(
                            exchange.takeBody(), MemberAddRequest.getDefaultInstance(), exchange.memory())
                    .getPeerURLsList();
            String complaint = PeerUrlCheck.complaint(urls);
            if (complaint == null) {
                return urls;
            }
            exchange.answer(answers.message(HttpStatus.BAD_REQUEST, complaint));
        } catch (JsonSyntaxException malformed) {
            exchange.answer(answers.message(HttpStatus.BAD_REQUEST, malformed.getMessage()));
        } catch (KvorumException noMemory) {
            exchange.answer(failed());
        }
        return null;
    }

    /** @param member that is meant; 0 if it is none of those that are there */
    private <A> Reply<A> reply(HttpExchange exchange, long member, Function<A, HttpAnswer> answer) {
        return Reply.of(
                done -> exchange.answer(answer.apply(done)), failure -> exchange.answer(error(failure, member)));
    }

    private HttpAnswer error(KvorumException failure, long member) {
        if (failure.is(ErrorCode.PEER_URL_EXISTS)) {
            return answers.message(HttpStatus.CONFLICT, "membership: peerURL exists");
        }
        if (failure.is(ErrorCode.MEMBER_EXISTS)) {
            return answers.message(HttpStatus.CONFLICT, "membership: ID exists");
        }
        return failure.is(ErrorCode.MEMBER_NOT_FOUND)
                ? unknown(Long.toHexString(member))
                : FailedCalls.response(failure, answers::message);
    }

    private HttpAnswer unknown(String id) {
        return answers.message(HttpStatus.NOT_FOUND, "No such member: " + id);
    }

    private HttpAnswer failed() {
        return answers.message(HttpStatus.INTERNAL, "Internal Server Error");
    }
}

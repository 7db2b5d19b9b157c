package io.kvorum.e2e.server.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.StringValue;
import io.kvorum.api.ClientStream;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.etcdserverpb.AuthStatusRequest;
import io.kvorum.api.etcdserverpb.AuthUserChangePasswordRequest;
import io.kvorum.api.etcdserverpb.AuthUserDeleteRequest;
import io.kvorum.api.etcdserverpb.AuthUserRevokeRoleRequest;
import io.kvorum.api.rpc.Rpc;
import io.kvorum.tck.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Streams and long polls of a plug-in's service. */
@Tag("slow")
final class WaitingCallsTest {
    private static final StringValue KEY = StringValue.of("k");

    private final List<TrialService.Plugin> plugins = List.of(new TrialService.Plugin("trial", context -> {}));

    @TempDir
    Path directory;

    private record Writer(RequestContext context, ClientStream<StringValue> requests, Responses responses) {
        Object write() {
            requests.request(KEY);
            return responses.next();
        }
    }

    /** Through the row, as a transport does. */
    @SuppressWarnings("unchecked")
    private static <S> Writer open(TrialMember member, RequestContext context) {
        Rpc<S, StringValue, StringValue> rpc = (Rpc<S, StringValue, StringValue>) member.services().rpcs().stream()
                .filter(row -> row.fullName().equals("trial.Trial/Write"))
                .findFirst()
                .orElseThrow();
        Responses responses = new Responses();
        S service = member.services().find(rpc.service()).orElseThrow();
        return new Writer(
                context,
                ((Rpc.BothWays<S, StringValue, StringValue>) rpc.call()).open(service, context, responses),
                responses);
    }

    /** Logs in again if a short-lived token has expired before the stream was open. */
    private static Writer openAsAnn(TrialMember member) {
        List<Writer> opened = new ArrayList<>();
        Await.until(
                () -> {
                    opened.add(0, open(member, member.as("ann")));
                    return opened.get(0).write().equals("k");
                },
                60,
                "a stream with a valid token");
        return opened.get(0);
    }

    private static void assertFails(Object outcome, ErrorCode expected) {
        assertThat(outcome)
                .isInstanceOfSatisfying(
                        KvorumException.class, error -> assertThat(error.text()).isEqualTo(expected.text()));
    }

    @Test
    void aStreamThatIsRefusedOrWritesIsAudited() throws IOException {
        Path audit = directory.resolve("audit");
        try (TrialMember member =
                TrialMember.start(plugins, "audit-log", audit.toString()).withUsers()) {
            assertFails(open(member, TrialMember.ANONYMOUS).responses().next(), ErrorCode.USER_EMPTY);
            Writer writer = openAsAnn(member);
            writer.requests().halfClose();
            assertThat(writer.responses().next()).isEqualTo(Responses.END);
        }

        assertThat(Files.readAllLines(audit))
                .filteredOn(line -> line.contains("trial.Trial.Write"))
                .map(line -> line.replaceAll(".*\"user\":\"(\\w*)\",\"result\":\"(\\w+)\".*", "$1 $2"))
                .as("the refused stream, and the request and the end of the other")
                .containsExactlyInAnyOrder(" INVALID_ARGUMENT", "ann RECEIVED", "ann OK");
    }

    @Test
    void svc11_aStreamOutlivesItsTokenButNotItsPermission() throws IOException {
        Path audit = directory.resolve("audit");
        Path key = Files.writeString(directory.resolve("key"), "0123456789abcdef".repeat(4));
        try (TrialMember member = TrialMember.start(
                        plugins,
                        "auth-token",
                        "jwt,sign-method=HS256,ttl=2s,priv-key=" + key,
                        "audit-log",
                        audit.toString())
                .withUsers()) {
            Writer writer = openAsAnn(member);
            Await.until(
                    () -> TrialMember.isInvalidToken(TrialMember.outcome(reply ->
                            member.services().call(writer.context(), AuthStatusRequest.getDefaultInstance(), reply))),
                    60,
                    "the token to expire");

            assertThat(writer.write()).isEqualTo("k");
            assertFails(open(member, writer.context()).responses().next(), ErrorCode.INVALID_AUTH_TOKEN);

            member.callAsRoot(AuthUserRevokeRoleRequest.newBuilder()
                    .setName("ann")
                    .setRole("writer")
                    .build());
            assertFails(writer.write(), ErrorCode.PERMISSION_DENIED);
        }

        assertThat(Files.readAllLines(audit))
                .filteredOn(line -> line.matches(".*trial.Trial.Write.*\"user\":\"ann\",\"result\":\"RECEIVED\".*"))
                .as("the requests before and after the expiry")
                .hasSizeGreaterThanOrEqualTo(3);
    }

    @Test
    void svc11_anIdleStreamEndsWhenItsUserGetsAnotherPasswordOrIsDeleted() {
        try (TrialMember member = TrialMember.start(plugins).withUsers()) {
            Writer first = openAsAnn(member);
            member.callAsRoot(AuthUserChangePasswordRequest.newBuilder()
                    .setName("ann")
                    .setPassword("secret")
                    .build());
            assertFails(first.responses().next(), ErrorCode.INVALID_AUTH_TOKEN);

            Writer second = openAsAnn(member);
            member.callAsRoot(AuthUserDeleteRequest.newBuilder().setName("ann").build());
            assertFails(second.responses().next(), ErrorCode.INVALID_AUTH_TOKEN);
        }
    }

    @Test
    void svc12_longPollsDoNotLockOutTheCallThatReleasesThem() {
        try (TrialMember member = TrialMember.start(plugins)) {
            List<KvorumException> refusals = poll(member, 9_000);

            assertThat(refusals).hasSize(9_000 - 8_192);
            assertThat(release(member)).isEqualTo(StringValue.of("8192"));
        }
    }

    @Test
    void svc12_theLimitIsASetting() {
        try (TrialMember member = TrialMember.start(plugins, "service-pending-bytes", "20480")) {
            assertThat(poll(member, 11)).singleElement().asString().contains("Wait", "--service-pending-bytes");
            assertThat(release(member)).isEqualTo(StringValue.of("10"));
            assertThat(poll(member, 10)).isEmpty();
        }
    }

    private static List<KvorumException> poll(TrialMember member, int calls) {
        List<KvorumException> refusals = new CopyOnWriteArrayList<>();
        for (int i = 0; i < calls; i++) {
            member.services()
                    .call(
                            "trial.Trial/Wait",
                            TrialMember.ANONYMOUS,
                            StringValue.getDefaultInstance(),
                            StringValue.parser(),
                            Reply.of(released -> {}, refusals::add));
        }
        return refusals;
    }

    private static Object release(TrialMember member) {
        return TrialMember.<StringValue>outcome(reply ->
                member.services().call("trial.Trial/Release", TrialMember.ANONYMOUS, KEY, StringValue.parser(), reply));
    }
}

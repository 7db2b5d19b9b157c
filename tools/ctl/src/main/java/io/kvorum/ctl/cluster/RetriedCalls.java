package io.kvorum.ctl.cluster;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.Retry;
import io.kvorum.api.etcdserverpb.Member;
import io.kvorum.api.etcdserverpb.MemberListRequest;
import io.kvorum.api.etcdserverpb.MemberListResponse;
import io.kvorum.api.etcdserverpb.StatusRequest;
import io.kvorum.api.etcdserverpb.StatusResponse;
import io.kvorum.cli.Failure;
import io.kvorum.cli.Output;
import io.kvorum.cli.process.Pause;
import io.kvorum.ctl.server.Server;
import io.kvorum.ctl.server.ServerFailure;
import io.kvorum.ctl.session.ConnectionFlags;
import io.kvorum.ctl.session.Session;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Calls to the members of one cluster. The calls share a timeout, and are retried while the cluster is not ready. Not
 * thread-safe.
 */
final class RetriedCalls {
    private static final long PAUSE = TimeUnit.MILLISECONDS.toNanos(250);

    /** Short, so that a member that hangs leaves time to try the others. */
    private static final long STATUS_TIMEOUT = TimeUnit.SECONDS.toNanos(2);

    private static final long CALL_TIMEOUT = TimeUnit.SECONDS.toNanos(10);

    /** Errors that a retry on the same member cannot fix, but one on another member may. */
    private static final Set<ErrorCode> WRONG_MEMBER =
            Set.of(ErrorCode.NOT_LEADER, ErrorCode.NOT_SUPPORTED_FOR_LEARNER);

    private final ConnectionFlags flags;
    private final List<String> endpoints;
    private final long timeout;
    private final Output progress;
    private final long start = System.nanoTime();
    private long clusterId;

    /** An open connection, and the status of the member at its other end. */
    record Contact(Server server, StatusResponse status) implements AutoCloseable {
        @Override
        public void close() {
            server.close();
        }
    }

    /** @param timeout nanoseconds for all calls together, or {@link Server#UNLIMITED} */
    RetriedCalls(ConnectionFlags flags, List<String> endpoints, long timeout, Output progress) {
        this.flags = flags;
        this.endpoints = endpoints;
        this.timeout = timeout;
        this.progress = progress;
    }

    /** @param action completes "cannot …" in messages */
    <T> T retry(String action, Supplier<T> attempt) {
        String reason = "";
        while (true) {
            try {
                return attempt.get();
            } catch (ServerFailure failure) {
                if (isPermanent(failure)) {
                    throw Session.failure(Failure.ERROR, failure);
                }
                if (timeLeft() <= PAUSE || Thread.currentThread().isInterrupted()) {
                    // The last attempt may have failed only because it had no time left.
                    throw new Failure(
                            Failure.ERROR,
                            "cannot " + action + " within --command-timeout: "
                                    + (reason.isEmpty() ? failure.message() : reason));
                }
                if (!reason.equals(failure.message())) {
                    reason = failure.message();
                    progress.line("Waiting to " + action + ": " + reason);
                }
                Pause.of(PAUSE);
            }
        }
    }

    private static boolean isPermanent(ServerFailure failure) {
        return failure.isLogin()
                || ErrorCode.ofText(failure.message())
                        .filter(code -> code.retry() == Retry.NEVER && !WRONG_MEMBER.contains(code))
                        .isPresent();
    }

    private long timeLeft() {
        return timeout == Server.UNLIMITED ? Long.MAX_VALUE : Math.max(1, timeout - (System.nanoTime() - start));
    }

    <A extends MessageLite> A call(Server server, String method, MessageLite request, Parser<A> parser) {
        return server.call(method, request, parser, Math.min(CALL_TIMEOUT, timeLeft()));
    }

    /** The status of any of the endpoints. */
    StatusResponse status() {
        try (Server server = flags.connect(endpoints)) {
            return status(server);
        }
    }

    private StatusResponse status(Server server) {
        return server.call(
                "etcdserverpb.Maintenance/Status",
                StatusRequest.getDefaultInstance(),
                StatusResponse.parser(),
                Math.min(STATUS_TIMEOUT, timeLeft()));
    }

    /** Lists the members. Later connections are accepted only to this cluster. */
    MemberListResponse members() {
        try (Server server = flags.connect(endpoints)) {
            MemberListResponse response = call(
                    server,
                    "etcdserverpb.Cluster/MemberList",
                    MemberListRequest.newBuilder().setLinearizable(true).build(),
                    MemberListResponse.parser());
            clusterId = response.getHeader().getClusterId();
            return response;
        }
    }

    boolean isRunning(Member member) {
        try {
            connectToAny(List.of(member)).close();
            return true;
        } catch (ServerFailure unreachable) {
            return false;
        }
    }

    /**
     * Connects to one of these members that has a leader. The given endpoints come before the advertised URLs, which may be
     * unreachable from here.
     */
    Contact connectToAny(List<Member> members) {
        Set<String> urls = new LinkedHashSet<>(endpoints);
        members.forEach(member -> urls.addAll(member.getClientURLsList()));
        for (String url : urls) {
            Server server = flags.connect(List.of(url));
            try {
                StatusResponse status = status(server);
                long id = status.getHeader().getMemberId();
                if (status.getHeader().getClusterId() == clusterId
                        && status.getLeader() != 0
                        && members.stream().anyMatch(member -> member.getID() == id)) {
                    return new Contact(server, status);
                }
            } catch (ServerFailure failure) {
                if (isPermanent(failure)) {
                    server.close();
                    throw failure;
                }
            }
            server.close();
        }
        throw new ServerFailure(
                "",
                "member "
                        + String.join(
                                " or ", members.stream().map(Member::getName).toList())
                        + " is needed, but is unreachable or has no leader (tried " + String.join(", ", urls) + ")");
    }
}

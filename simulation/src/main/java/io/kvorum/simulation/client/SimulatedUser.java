package io.kvorum.simulation.client;

import com.google.protobuf.Message;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.authpb.Permission;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.etcdserverpb.AuthenticateRequest;
import io.kvorum.api.etcdserverpb.AuthenticateResponse;
import io.kvorum.api.v3electionpb.CampaignRequest;
import io.kvorum.api.v3lockpb.LockRequest;
import io.kvorum.simulation.history.Access;
import io.kvorum.simulation.node.SimulatedNode;
import io.kvorum.tck.sim.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Somebody with a name and a password, who calls as etcd's clients do: without a token until a member wants to know who he is;
 * when his token counts no more, he logs in and calls again. Remembers which keys he was let have.
 */
public final class SimulatedUser {
    private static final int ATTEMPTS_MAX = 5;

    /** After which he tries again if no password counted, or if nobody answered whom he wanted a stream of. */
    private static final Duration PATIENCE = Duration.ofSeconds(1);

    /** What a login can help against. A call that ended so had no effect. */
    private static final Set<ErrorCode> WANTS_LOGIN =
            Set.of(ErrorCode.USER_EMPTY, ErrorCode.INVALID_AUTH_TOKEN, ErrorCode.AUTH_OLD_REVISION);

    private final Simulation simulation;
    private final String name;
    private final List<Access> accesses = new ArrayList<>();
    /** All that may count: whether a change of the password has happened is not always known. */
    private final List<String> passwords = new ArrayList<>();

    private Abandonment abandonment;
    private int likeliest;
    private Optional<String> token = Optional.empty();
    private boolean wantsLogin;
    private long nextStreamLogin;
    private long lockedOutUntil;
    private int logins;

    public SimulatedUser(Simulation simulation, String name) {
        this.simulation = simulation;
        this.name = name;
        this.abandonment = new Abandonment(simulation);
        newPassword();
    }

    /** Lets the user's later calls be abandoned. */
    public void abandonWith(Abandonment shared) {
        abandonment = shared;
    }

    public String name() {
        return name;
    }

    /** That with which he begins, also after he was deleted. */
    String firstPassword() {
        return passwords.get(0);
    }

    /** One that he has not had yet, and tries first from now on. */
    String newPassword() {
        likeliest = passwords.size();
        passwords.add(name + "-" + likeliest);
        return passwords.get(likeliest);
    }

    /** How often he got a token. */
    public int logins() {
        return logins;
    }

    /** The keys that he was let have. */
    public List<Access> accesses() {
        return accesses;
    }

    /** Remembers that a member answered a call that needs the right to a key, just now. */
    void had(SimulatedNode node, Permission.Type need, String key, long asked, boolean past) {
        accesses.add(new Access(node.id(), name, need, key, asked, simulation.nanoseconds(), past));
    }

    /**
     * Calls a member that serves. If it ends meanwhile, nothing is heard any more.
     *
     * @param reply for the answer of the request's RPC
     */
    public <A> void call(SimulatedNode node, Message request, Reply<A> reply) {
        call(node, this::context, request, reply, ATTEMPTS_MAX);
    }

    /** The same for a write that may come again under its id. */
    <A> void call(SimulatedNode node, String retryId, Message request, Reply<A> reply) {
        call(node, () -> RequestContext.repeatable(retryId, token, Runnable::run), request, reply, ATTEMPTS_MAX);
    }

    private <A> void call(
            SimulatedNode node, Supplier<RequestContext> context, Message request, Reply<A> reply, int attempts) {
        if (wantsLogin) {
            logIn(node, () -> send(node, context, request, reply, attempts), reply::fail);
        } else {
            send(node, context, request, reply, attempts);
        }
    }

    private <A> void send(
            SimulatedNode node, Supplier<RequestContext> context, Message request, Reply<A> reply, int attempts) {
        if (!node.isServing()) {
            return;
        }
        Optional<String> sent = token;
        Reply<A> loggingIn = Reply.of(reply::complete, failure -> {
            if (attempts > 1 && failure.code().filter(WANTS_LOGIN::contains).isPresent()) {
                // Another call may have got a new one meanwhile.
                wantsLogin |= sent.equals(token);
                call(node, context, request, reply, attempts - 1);
            } else {
                reply.fail(failure);
            }
        });
        boolean waits = request instanceof LockRequest || request instanceof CampaignRequest;
        abandonment.call(
                node,
                context.get(),
                waits,
                loggingIn,
                (call, answer) -> node.services().call(call, request, answer));
    }

    /** Like {@link #enter}, for a short stream, which may be cancelled. */
    void enterBriefly(SimulatedNode node, Consumer<RequestContext> next) {
        enter(node, context -> next.accept(abandonment.context(node, context)));
    }

    /**
     * Logs in if that is wanted, for a stream: it is not repeated when it is refused.
     *
     * @param next gets the context in which to open it; may hear nothing, and has to try again then
     */
    void enter(SimulatedNode node, Consumer<RequestContext> next) {
        if (!wantsLogin) {
            next.accept(context());
        } else if (simulation.nanoseconds() >= nextStreamLogin) {
            nextStreamLogin = simulation.nanoseconds() + PATIENCE.toNanos();
            logIn(node, () -> next.accept(context()), refusal -> {
                // Another time, then.
            });
        }
    }

    private RequestContext context() {
        return RequestContext.background(RequestContext.NO_DEADLINE, token, Runnable::run);
    }

    /**
     * Looks why a stream was refused.
     *
     * @return whether a login may help
     */
    boolean isToLogIn(String refusal) {
        boolean helps = WANTS_LOGIN.stream().anyMatch(code -> refusal.contains(code.text()));
        wantsLogin |= helps;
        return helps;
    }

    /** Gets a token, with whichever password counts. */
    private void logIn(SimulatedNode node, Runnable next, Consumer<KvorumException> refused) {
        if (simulation.nanoseconds() < lockedOutUntil) {
            refused.accept(new KvorumException(ErrorCode.AUTH_FAILED));
        } else {
            logIn(node, next, refused, likeliest, passwords.size());
        }
    }

    private void logIn(
            SimulatedNode node, Runnable next, Consumer<KvorumException> refused, int password, int attempts) {
        if (!node.isServing()) {
            return;
        }
        AuthenticateRequest request = AuthenticateRequest.newBuilder()
                .setName(name)
                .setPassword(passwords.get(password))
                .build();
        Reply<AuthenticateResponse> reply = Reply.of(
                answer -> {
                    logins++;
                    likeliest = password;
                    take(Optional.of(answer.getToken()), next);
                },
                failure -> {
                    if (failure.is(ErrorCode.AUTH_NOT_ENABLED)) {
                        take(Optional.empty(), next);
                    } else if (failure.is(ErrorCode.AUTH_FAILED) && attempts > 1) {
                        logIn(node, next, refused, (password + 1) % passwords.size(), attempts - 1);
                    } else {
                        if (failure.is(ErrorCode.AUTH_FAILED)) {
                            lockedOutUntil = simulation.nanoseconds() + PATIENCE.toNanos();
                        }
                        refused.accept(failure);
                    }
                });
        node.services().call(RequestContext.background(Runnable::run), request, reply);
    }

    private void take(Optional<String> newToken, Runnable next) {
        token = newToken;
        wantsLogin = false;
        next.run();
    }
}

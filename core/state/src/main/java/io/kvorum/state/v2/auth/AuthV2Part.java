package io.kvorum.state.v2.auth;

import com.google.protobuf.ByteString;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.Retry;
import io.kvorum.api.error.StatusCode;
import io.kvorum.api.v2.AuthAnswer;
import io.kvorum.api.v2pb.AuthChangeRequest;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.state.command.Operations;
import io.kvorum.state.part.Handler;
import io.kvorum.state.part.Replacement;
import io.kvorum.state.part.ReplicatedPart;
import io.kvorum.state.part.Turn;
import java.util.List;
import java.util.function.IntConsumer;

/** Users and roles of the v2 API, and the requests that change them. */
public final class AuthV2Part implements ReplicatedPart {
    /** Where the rows are. */
    public static final Keyspace KEYSPACE = AuthRows.KEYSPACE;

    private static final int ROW_COST = 512;

    private final IntConsumer steps;
    private AuthState state = AuthState.NONE;
    private volatile AuthState published = state;

    /** @param steps hears how many indexes of the keys a request takes (V180) */
    public AuthV2Part(IntConsumer steps) {
        this.steps = steps;
    }

    @Override
    public List<Keyspace> keyspaces() {
        return List.of(KEYSPACE);
    }

    @Override
    public List<Handler<?, ?>> handlers() {
        return List.of(Handler.answering(Operations.V2_AUTH_CHANGE, this::change)
                .permittedBy((request, rights) -> {}) // judged before the log
                .checkedBy(AuthV2Part::check)
                .costing(AuthV2Part::cost));
    }

    private AuthAnswer change(AuthChangeRequest request, Turn turn) {
        AuthChanges changes = new AuthChanges(state, turn.batch());
        AuthAnswer answer = changes.execute(request);
        state = changes.state();
        steps.accept(changes.steps());
        return answer;
    }

    /** Names must fit into a row's key. */
    static void check(AuthChangeRequest request) {
        String name = switch (request.getChangeCase()) {
            case PUT_USER -> request.getPutUser().getUser();
            case REMOVE_USER -> request.getRemoveUser();
            case PUT_ROLE -> request.getPutRole().getRole();
            case REMOVE_ROLE -> request.getRemoveRole();
            case ENABLE, CHANGE_NOT_SET -> "";
        };
        if (ByteString.copyFromUtf8(name).size() > AuthRows.NAME_BYTES_MAX) {
            throw KvorumException.withText(StatusCode.INVALID_ARGUMENT, "the name is too long", Retry.NEVER);
        }
    }

    /** Estimated bytes that a request adds to the storage. */
    static long cost(AuthChangeRequest request) {
        return request.hasPutUser() || request.hasPutRole() ? ROW_COST + request.getSerializedSize() : 0;
    }

    @Override
    public void publish() {
        published = state;
    }

    @Override
    public Replacement beginReplacement() {
        return new StoredAuth(other -> {
            state = other;
            published = other;
        });
    }

    /** Whether users are switched on. Any thread. */
    public boolean areAsked() {
        return published.enabled();
    }

    /** As of the last published change. Any thread. */
    public AuthState published() {
        return published;
    }
}

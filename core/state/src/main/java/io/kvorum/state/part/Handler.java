package io.kvorum.state.part;

import com.google.protobuf.MessageLite;
import io.kvorum.state.access.Rights;
import io.kvorum.state.command.Operation;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;

/**
 * How an operation is executed, and what stands before it.
 *
 * @param execution runs if nothing stands against it
 * @param permission what its caller must be allowed to do; root alone may, unless something else is said
 * @param check fails with a {@link io.kvorum.api.error.KvorumException} for a request that no member lets through to the log; reads
 *     the request and nothing else. Any thread
 * @param cost estimated bytes that a request adds to the storage: one that adds some is refused while there is no space
 * @param duringCorruption whether it is executed though a member's state is in doubt (R305)
 * @param leadersOnly whether nobody but the leader of a term decides it, for that term (CON-10)
 */
public record Handler<Q extends MessageLite, A>(
        Operation<Q, A> operation,
        Execution<Q, A> execution,
        Permission<Q> permission,
        Consumer<Q> check,
        ToLongFunction<Q> cost,
        boolean duringCorruption,
        boolean leadersOnly) {

    /**
     * Looks at a request that has passed the check, and at the state that the operation would change. Apply lane.
     *
     * <p>Throws {@link io.kvorum.api.error.KvorumException} if the caller may not do it.
     */
    @FunctionalInterface
    public interface Permission<Q> {
        void require(Q request, Rights rights);
    }

    /**
     * Reads the request and the state, nothing else, so that every member comes to the same state. Apply lane.
     *
     * <p>Total: whatever the request says there is an outcome; a refusal may be thrown as well, and nothing was changed then. Any
     * other exception means that this member's state is broken.
     */
    @FunctionalInterface
    public interface Execution<Q, A> {
        Outcome<A> execute(Q request, Turn turn);
    }

    /** An {@link Execution} that has the answer at once, or throws why there is none. */
    @FunctionalInterface
    public interface Answering<Q, A> {
        A execute(Q request, Turn turn);
    }

    /** One for root, that costs nothing and may say anything. */
    public Handler(Operation<Q, A> operation, Execution<Q, A> execution) {
        this(
                operation,
                execution,
                (request, rights) -> rights.requireRoot(),
                request -> {},
                request -> 0,
                false,
                false);
    }

    /** The same for an operation whose answer is no more than what is at hand. */
    public static <Q extends MessageLite, A> Handler<Q, A> answering(
            Operation<Q, A> operation, Answering<? super Q, ? extends A> execution) {
        return new Handler<>(operation, (request, turn) -> new Outcome.Answered<>(execution.execute(request, turn)));
    }

    public Handler<Q, A> permittedBy(Permission<Q> newPermission) {
        return new Handler<>(operation, execution, newPermission, check, cost, duringCorruption, leadersOnly);
    }

    public Handler<Q, A> checkedBy(Consumer<Q> newCheck) {
        return new Handler<>(operation, execution, permission, newCheck, cost, duringCorruption, leadersOnly);
    }

    public Handler<Q, A> costing(ToLongFunction<Q> newCost) {
        return new Handler<>(operation, execution, permission, check, newCost, duringCorruption, leadersOnly);
    }

    public Handler<Q, A> evenDuringCorruption() {
        return new Handler<>(operation, execution, permission, check, cost, true, leadersOnly);
    }

    public Handler<Q, A> decidedByLeaders() {
        return new Handler<>(operation, execution, permission, check, cost, duringCorruption, true);
    }
}

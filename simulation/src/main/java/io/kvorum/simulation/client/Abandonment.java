package io.kvorum.simulation.client;

import io.kvorum.api.CancelActions;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.Retry;
import io.kvorum.api.error.StatusCode;
import io.kvorum.engine.call.ForwardingContext;
import io.kvorum.simulation.node.SimulatedNode;
import io.kvorum.tck.sim.SimulatedRuntime;
import io.kvorum.tck.sim.Simulation;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;

/**
 * Makes clients give up calls, at points that the seed draws: they time out, or lose the response. The member may learn of a timeout
 * only after a delay, so a repeat can overtake the cancellation.
 */
public final class Abandonment {
    private static final int ONE_IN_MIN = 10;
    private static final int ONE_IN_MAX = 100;

    /** Calls that wait for other clients time out far more often than the rest. */
    private static final int WAITING_ONE_IN = 2;

    private static final int LOST_RESPONSE_ONE_IN = 4;

    /** Delays are distributed evenly over the powers of two up to this one, about a second. */
    private static final int MICROSECOND_BITS = 20;

    private final Simulation simulation;
    private final RandomGenerator random;
    private final int oneIn;
    private boolean active;
    private long abandoned;

    /** Creates one that abandons nothing until {@link #start}. */
    public Abandonment(Simulation simulation) {
        this.simulation = simulation;
        this.random = simulation.random("abandonment");
        this.oneIn = random.nextInt(ONE_IN_MIN, ONE_IN_MAX);
    }

    public void start() {
        active = true;
    }

    /** Later calls are awaited, however long they take. */
    public void stop() {
        active = false;
    }

    /** The number of calls whose client was told that the outcome is unknown. */
    public long abandoned() {
        return abandoned;
    }

    /**
     * Makes a unary call, and perhaps abandons it.
     *
     * @param waits whether the call waits for other clients
     * @param send passes the call to the member
     */
    <A> void call(
            SimulatedNode node,
            RequestContext context,
            boolean waits,
            Reply<A> reply,
            BiConsumer<RequestContext, Reply<A>> send) {
        if (!draw(waits ? WAITING_ONE_IN : oneIn)) {
            send.accept(context, reply);
            return;
        }
        AtomicBoolean over = new AtomicBoolean();
        Reply<A> once = Reply.of(
                answer -> unless(over, () -> reply.complete(answer)),
                failure -> unless(over, () -> reply.fail(failure)));
        Runnable giveUp = () -> unless(over, () -> {
            abandoned++;
            reply.fail(KvorumException.withText(
                    StatusCode.DEADLINE_EXCEEDED, "the client gave up", Retry.UNKNOWN_OUTCOME));
        });
        if (draw(LOST_RESPONSE_ONE_IN)) {
            send.accept(context, Reply.of(answer -> giveUp.run(), failure -> giveUp.run()));
        } else {
            Duration timeout = delay();
            simulation.after(timeout, giveUp);
            send.accept(cancelledAfter(random.nextBoolean() ? timeout : timeout.plus(delay()), node, context), once);
        }
    }

    /** Returns the context, or one that is cancelled soon, for a client that does not depend on a response. */
    RequestContext context(SimulatedNode node, RequestContext context) {
        return draw(oneIn) ? cancelledAfter(delay(), node, context) : context;
    }

    private RequestContext cancelledAfter(Duration delay, SimulatedNode node, RequestContext context) {
        ForwardingContext call = new ForwardingContext(context, new CancelActions()) {};
        SimulatedRuntime life = node.runtime();
        simulation.after(delay, () -> {
            if (life.alive()) {
                call.cancel();
            }
        });
        return call;
    }

    private boolean draw(int chanceOneIn) {
        return active && random.nextInt(chanceOneIn) == 0;
    }

    private Duration delay() {
        return Duration.ofNanos(1_000 * random.nextLong(2L << random.nextInt(MICROSECOND_BITS)));
    }

    private static void unless(AtomicBoolean over, Runnable ending) {
        if (!over.getAndSet(true)) {
            ending.run();
        }
    }
}

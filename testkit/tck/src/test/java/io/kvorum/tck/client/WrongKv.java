package io.kvorum.tck.client;

import io.kvorum.api.Kv;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.api.answer.DeleteRangeAnswer;
import io.kvorum.api.answer.PutAnswer;
import io.kvorum.api.answer.RangeAnswer;
import io.kvorum.api.answer.RangeStreamAnswer;
import io.kvorum.api.answer.TxnAnswer;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.etcdserverpb.CompactionRequest;
import io.kvorum.api.etcdserverpb.CompactionResponse;
import io.kvorum.api.etcdserverpb.DeleteRangeRequest;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.spi.runtime.MemoryBudget;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CountDownLatch;
import java.util.function.BooleanSupplier;

/** Keys as a wrong transport calls them. */
final class WrongKv implements Kv {
    private final Kv right;
    private final ClientFlaw flaw;
    private final MemoryBudget budget;
    private final BooleanSupplier callsEnded;
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private boolean busy;

    WrongKv(Kv right, ClientFlaw flaw, MemoryBudget budget, BooleanSupplier callsEnded) {
        this.right = right;
        this.flaw = flaw;
        this.budget = budget;
        this.callsEnded = callsEnded;
    }

    @Override
    public void range(RequestContext context, RangeRequest request, Reply<RangeAnswer> reply) {
        Reply<RangeAnswer> told = Reply.of(answer -> complete(reply, answer), error -> fail(reply, error));
        Runnable call = () -> right.range(new WrongCall(context, flaw, budget), request, told);
        if (flaw == ClientFlaw.CLI_4_CALLS_ONE_AFTER_THE_OTHER) {
            inTurn(call);
        } else {
            call.run();
        }
    }

    private void complete(Reply<RangeAnswer> reply, RangeAnswer answer) {
        if (callsEnded.getAsBoolean()) {
            fail(reply, ErrorCode.STOPPED.exception());
            return;
        }
        reply.complete(answer);
        if (flaw == ClientFlaw.CLI_5_WAITS_FOR_ITS_READER) {
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
            }
        }
        nextInTurn();
    }

    private void fail(Reply<RangeAnswer> reply, KvorumException error) {
        boolean ownTable = flaw == ClientFlaw.CLI_1_HAS_TWO_TABLES && error.is(ErrorCode.NO_LEADER);
        reply.fail(ownTable ? ErrorCode.STOPPED.exception() : error);
        nextInTurn();
    }

    private void inTurn(Runnable call) {
        synchronized (this) {
            if (busy) {
                waiting.add(call);
                return;
            }
            busy = true;
        }
        call.run();
    }

    private void nextInTurn() {
        Runnable next;
        synchronized (this) {
            next = waiting.poll();
            busy = next != null;
        }
        if (next != null) {
            next.run();
        }
    }

    @Override
    public void put(RequestContext context, PutRequest request, Reply<PutAnswer> reply) {
        Reply<PutAnswer> acknowledged =
                Reply.of(reply::complete, error -> reply.complete(new PutAnswer(ScriptedServices.HEADER, null)));
        right.put(
                new WrongCall(context, flaw, budget),
                request,
                flaw == ClientFlaw.CLI_1_ACKNOWLEDGES_FAILED_PUTS ? acknowledged : reply);
    }

    @Override
    public void rangeStream(RequestContext context, RangeRequest request, Sink<RangeStreamAnswer> sink) {
        right.rangeStream(context, request, sink);
    }

    @Override
    public void deleteRange(RequestContext context, DeleteRangeRequest request, Reply<DeleteRangeAnswer> reply) {
        right.deleteRange(context, request, reply);
    }

    @Override
    public void txn(RequestContext context, TxnRequest request, Reply<TxnAnswer> reply) {
        right.txn(context, request, reply);
    }

    @Override
    public void compact(RequestContext context, CompactionRequest request, Reply<CompactionResponse> reply) {
        right.compact(context, request, reply);
    }
}

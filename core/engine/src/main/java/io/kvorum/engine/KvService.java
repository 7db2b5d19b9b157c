package io.kvorum.engine;

import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.api.answer.DeleteRangeAnswer;
import io.kvorum.api.answer.Header;
import io.kvorum.api.answer.RangeAnswer;
import io.kvorum.api.answer.RangeStreamAnswer;
import io.kvorum.api.answer.TxnAnswer;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.etcdserverpb.CompactionRequest;
import io.kvorum.api.etcdserverpb.DeleteRangeRequest;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.RequestOp;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.engine.admission.ComparisonCheck;
import io.kvorum.engine.admission.Proposals;
import io.kvorum.engine.auth.Callers;
import io.kvorum.engine.call.Refusals;
import io.kvorum.engine.call.Routes;
import io.kvorum.engine.config.EngineConfig;
import io.kvorum.engine.read.BoundedReads;
import io.kvorum.engine.read.RangeStreaming;
import io.kvorum.engine.read.RangeTimes;
import io.kvorum.engine.read.ReadGate;
import io.kvorum.engine.read.ReadLanes;
import io.kvorum.state.access.Caller;
import io.kvorum.state.access.SortedKeys;
import io.kvorum.state.command.Operations;
import io.kvorum.state.mvcc.MvccStore;
import io.kvorum.state.txn.RangeQuery;
import io.kvorum.state.txn.RequestRights;
import io.kvorum.state.txn.RequestValidation;
import io.kvorum.state.txn.ResponsePreview;
import io.kvorum.state.txn.TxnExecutor;
import io.kvorum.state.txn.WriteCost;
import java.util.function.Supplier;

/** Keys: checks on the caller's thread, writes to the log, reads through the gate. */
record KvService(
        EngineConfig config,
        Callers callers,
        Proposals proposals,
        ReadGate gate,
        ReadLanes lanes,
        BoundedReads reads,
        MvccStore store,
        RangeQuery ranges,
        TxnExecutor transactions,
        Supplier<Header> header,
        RangeTimes times) {
    /** A read of at most so many cached rows is answered on the caller's thread. */
    private static final int ROWS_ON_CALLERS_THREAD = 16;

    void addTo(Routes routes) {
        routes.unary(RangeRequest.class, this::range)
                .servedByLearners(RangeRequest::getSerializable)
                .validatedBy(RequestValidation::check);
        routes.serverStream(RangeRequest.class, this::stream).validatedBy(RequestValidation::checkStream);
        routes.proposed(PutRequest.class, Operations.PUT, proposals)
                .costs(WriteCost::of)
                .validatedBy(RequestValidation::check);
        routes.unary(DeleteRangeRequest.class, this::deleteRange).validatedBy(RequestValidation::check);
        routes.unary(TxnRequest.class, this::txn).costs(WriteCost::of).validatedBy(request -> {
            RequestValidation.check(request, config.limits().operationsMax());
            ComparisonCheck.check(request);
        });
        routes.proposed(CompactionRequest.class, Operations.COMPACT, proposals);
    }

    private void range(RequestContext context, Caller caller, RangeRequest request, Reply<RangeAnswer> reply) {
        RangeTimes.Timed<RangeAnswer> timed = times.begin(reply);
        if (request.getSerializable()) {
            read(context, caller, request, timed);
        } else {
            gate.enter(new RangeCall(context, caller, request, timed));
        }
    }

    /** A read on its way through the gate; one object, as there are many. */
    private final class RangeCall implements ReadGate.Passage {
        private final RequestContext context;
        private final Caller caller;
        private final RangeRequest request;
        private final RangeTimes.Timed<RangeAnswer> reply;

        RangeCall(RequestContext context, Caller caller, RangeRequest request, RangeTimes.Timed<RangeAnswer> reply) {
            this.context = context;
            this.caller = caller;
            this.request = request;
            this.reply = reply;
        }

        @Override
        public void pass() {
            read(context, caller, request, reply);
        }

        @Override
        public void refuse(KvorumException failure) {
            reply.fail(failure);
        }
    }

    private void read(
            RequestContext context, Caller caller, RangeRequest request, RangeTimes.Timed<RangeAnswer> reply) {
        if (context.cancelled()) {
            reply.fail(new KvorumException(ErrorCode.CONTEXT_CANCELED));
            return;
        }
        Reply<RangeAnswer> permitted = callers.permit(caller, rights -> RequestRights.require(request, rights), reply);
        if (permitted == null) {
            return;
        }
        reply.beginReading();
        store.countRanges(1);
        try {
            RangeAnswer quick = ranges.tryRangeCached(request, header.get(), ROWS_ON_CALLERS_THREAD);
            if (quick != null && BoundedReads.hasMemory(context, quick)) {
                permitted.complete(quick);
                return;
            }
        } catch (KvorumException refusal) {
            permitted.fail(refusal);
            return;
        }
        reads.run(context, permitted, meter -> ranges.range(request, header.get(), meter));
    }

    /** A long answer is only good if its reader may still read it at its end (R47, R236). */
    private void complete(Sink<?> sink, Caller caller) {
        if (callers.isOutdated(caller)) {
            sink.fail(new KvorumException(ErrorCode.AUTH_OLD_REVISION));
        } else {
            sink.complete();
        }
    }

    private void stream(RequestContext context, Caller caller, RangeRequest request, Sink<RangeStreamAnswer> sink) {
        Runnable start = () -> {
            if (callers.permit(caller, rights -> RequestRights.require(request, rights), Refusals.of(sink)) != null) {
                new RangeStreaming(
                                context,
                                store,
                                request,
                                header,
                                config.limits().requestBytesMax(),
                                sink.endingBy(() -> complete(sink, caller), sink::fail),
                                lanes)
                        .start();
            }
        };
        if (request.getSerializable()) {
            start.run();
        } else {
            gate.enter(start, sink::fail);
        }
    }

    private void deleteRange(
            RequestContext context, Caller caller, DeleteRangeRequest request, Reply<DeleteRangeAnswer> reply) {
        Runnable propose = () -> proposals.propose(context, caller, Operations.DELETE_RANGE, request, reply);
        if (request.getPrevKv()) {
            TxnRequest equivalent = TxnRequest.newBuilder()
                    .addSuccess(RequestOp.newBuilder().setRequestDeleteRange(request))
                    .build();
            responseCheck().before(context, caller, equivalent, reply, propose);
        } else {
            propose.run();
        }
    }

    private ResponseCheck responseCheck() {
        return new ResponseCheck(
                callers, reads, new ResponsePreview(store), config.limits().requestBytesMax());
    }

    private void txn(RequestContext context, Caller caller, TxnRequest request, Reply<TxnAnswer> reply) {
        if (!TxnExecutor.isReadOnly(request)) {
            responseCheck()
                    .before(
                            context,
                            caller,
                            request,
                            reply,
                            () -> proposals.propose(context, caller, Operations.TXN, request, reply));
            return;
        }
        Reply<TxnAnswer> timed = times.beginTransaction(reply);
        if (TxnExecutor.isSerializable(request)) {
            read(context, caller, request, timed);
        } else {
            gate.enter(() -> read(context, caller, request, timed), timed::fail);
        }
    }

    private void read(RequestContext context, Caller caller, TxnRequest request, Reply<TxnAnswer> reply) {
        // Nothing is put, so no lease is named.
        Reply<TxnAnswer> permitted = callers.permit(
                caller, rights -> RequestRights.require(request, rights, lease -> SortedKeys.NONE), reply);
        if (permitted != null) {
            reads.run(context, permitted, meter -> transactions.readOnly(request, header.get(), meter));
        }
    }
}

package io.kvorum.engine;

import com.google.protobuf.MessageLite;
import io.kvorum.api.Kv;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.api.answer.DeleteRangeAnswer;
import io.kvorum.api.answer.Header;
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
import io.kvorum.engine.admission.Proposals;
import io.kvorum.engine.admission.SpaceCheck;
import io.kvorum.engine.auth.Callers;
import io.kvorum.engine.config.EngineConfig;
import io.kvorum.engine.read.BoundedReads;
import io.kvorum.engine.read.RangeStreaming;
import io.kvorum.engine.read.RangeTimes;
import io.kvorum.engine.read.ReadGate;
import io.kvorum.engine.read.ReadLanes;
import io.kvorum.state.access.Caller;
import io.kvorum.state.access.SortedKeys;
import io.kvorum.state.command.Operation;
import io.kvorum.state.command.Operations;
import io.kvorum.state.mvcc.MvccStore;
import io.kvorum.state.txn.RangeQuery;
import io.kvorum.state.txn.RequestRights;
import io.kvorum.state.txn.RequestValidation;
import io.kvorum.state.txn.TxnExecutor;
import io.kvorum.state.txn.WriteCost;
import java.util.function.Supplier;

/** Keys: checks on the caller's thread, writes to the log, reads through the gate. */
final class KvService implements Kv {
    /** A read of at most so many cached rows is answered on the caller's thread. */
    private static final int ROWS_ON_CALLERS_THREAD = 16;

    private final EngineConfig config;
    private final CallGate calls;
    private final Callers callers;
    private final Proposals proposals;
    private final SpaceCheck space;
    private final ReadGate gate;
    private final ReadLanes lanes;
    private final BoundedReads reads;
    private final MvccStore store;
    private final RangeQuery ranges;
    private final TxnExecutor transactions;
    private final Supplier<Header> header;
    private final RangeTimes times;

    KvService(
            EngineConfig config,
            CallGate calls,
            Callers callers,
            Proposals proposals,
            SpaceCheck space,
            ReadGate gate,
            ReadLanes lanes,
            BoundedReads reads,
            MvccStore store,
            TxnExecutor transactions,
            Supplier<Header> header,
            RangeTimes times) {
        this.config = config;
        this.calls = calls;
        this.callers = callers;
        this.proposals = proposals;
        this.space = space;
        this.gate = gate;
        this.lanes = lanes;
        this.reads = reads;
        this.store = store;
        this.ranges = new RangeQuery(store);
        this.transactions = transactions;
        this.header = header;
        this.times = times;
    }

    @Override
    public void range(RequestContext context, RangeRequest request, Reply<RangeAnswer> reply) {
        boolean served =
                request.getSerializable() ? calls.admitsAtLearner(context, reply) : calls.admits(context, reply);
        if (served && CallGate.passes(() -> RequestValidation.check(request), reply)) {
            calls.identify(context, request, reply, caller -> range(context, caller, request, reply));
        }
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

    @Override
    public void rangeStream(RequestContext context, RangeRequest request, Sink<RangeStreamAnswer> sink) {
        calls.streams().serverStream(context, sink, (call, chunks) -> admitStream(call, request, chunks));
    }

    private void admitStream(RequestContext context, RangeRequest request, Sink<RangeStreamAnswer> sink) {
        Reply<Void> refusal = CallGate.refusing(sink);
        if (calls.admits(context, refusal) && CallGate.passes(() -> RequestValidation.checkStream(request), refusal)) {
            calls.identify(context, request, refusal, caller -> stream(context, caller, request, sink));
        }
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
            if (callers.permit(caller, rights -> RequestRights.require(request, rights), CallGate.refusing(sink))
                    != null) {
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

    @Override
    public void put(RequestContext context, PutRequest request, Reply<PutAnswer> reply) {
        if (calls.admits(context, reply)
                && space.admits(context, WriteCost.of(request), reply)
                && CallGate.passes(() -> RequestValidation.check(request), reply)) {
            propose(context, Operations.PUT, request, reply);
        }
    }

    @Override
    public void deleteRange(RequestContext context, DeleteRangeRequest request, Reply<DeleteRangeAnswer> reply) {
        if (calls.admits(context, reply) && CallGate.passes(() -> RequestValidation.check(request), reply)) {
            propose(context, Operations.DELETE_RANGE, request, reply);
        }
    }

    private <Q extends MessageLite, A> void propose(
            RequestContext context, Operation<Q, A> operation, Q request, Reply<A> reply) {
        calls.identify(
                context, request, reply, caller -> proposals.propose(context, caller, operation, request, reply));
    }

    @Override
    public void txn(RequestContext context, TxnRequest request, Reply<TxnAnswer> reply) {
        int operationsMax = config.limits().operationsMax();
        if (!calls.admits(context, reply)
                || !space.admits(context, WriteCost.of(request), reply)
                || !CallGate.passes(() -> RequestValidation.check(request, operationsMax), reply)) {
            return;
        }
        if (!TxnExecutor.isReadOnly(request)) {
            propose(context, Operations.TXN, request, reply);
            return;
        }
        calls.identify(context, request, reply, caller -> {
            Reply<TxnAnswer> timed = times.beginTransaction(reply);
            if (TxnExecutor.isSerializable(request)) {
                read(context, caller, request, timed);
            } else {
                gate.enter(() -> read(context, caller, request, timed), timed::fail);
            }
        });
    }

    private void read(RequestContext context, Caller caller, TxnRequest request, Reply<TxnAnswer> reply) {
        // Nothing is put, so no lease is named.
        Reply<TxnAnswer> permitted = callers.permit(
                caller, rights -> RequestRights.require(request, rights, lease -> SortedKeys.NONE), reply);
        if (permitted != null) {
            reads.run(context, permitted, meter -> transactions.readOnly(request, header.get(), meter));
        }
    }

    @Override
    public void compact(RequestContext context, CompactionRequest request, Reply<CompactionResponse> reply) {
        calls.admit(
                context,
                request,
                reply,
                caller -> proposals.propose(context, caller, Operations.COMPACT, request, reply));
    }
}

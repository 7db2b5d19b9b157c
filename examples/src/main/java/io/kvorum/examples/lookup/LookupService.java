package io.kvorum.examples.lookup;

import com.google.protobuf.BytesValue;
import io.kvorum.api.ClientStream;
import io.kvorum.api.Kv;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.api.answer.RangeAnswer;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.rpc.Need;
import io.kvorum.api.rpc.Rpc;
import io.kvorum.api.rpc.RpcService;
import io.kvorum.spi.runtime.Metrics;
import io.kvorum.spi.service.Service;
import io.kvorum.spi.service.ServiceContext;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;

/** Reads a stream of keys. All code runs on the service's thread. */
final class LookupService implements Service {
    private final Kv kv;
    private final Metrics.Counter misses;
    private int streams;

    LookupService(ServiceContext context) {
        this.kv = context.services().find(Kv.class).orElseThrow();
        Metrics metrics = context.runtime().metrics();
        this.misses = metrics.counter("lookup_misses_total", "Keys that were not found.");
        metrics.gauge("lookup_streams", "Open streams of keys.", () -> streams);
    }

    @Override
    public List<Rpc<?, ?, ?>> rpcs() {
        var lookup = new RpcService<>(LookupProto.getDescriptor().findServiceByName("Lookup"), LookupService.class);
        return List.of(lookup.bothWays("Values", Need.KEYS, BytesValue.getDefaultInstance(), LookupService::values));
    }

    private ClientStream<BytesValue> values(RequestContext call, Sink<BytesValue> sink) {
        streams++;
        Lookups lookups = new Lookups(call, sink);
        sink.onReady(lookups::advance);
        return lookups;
    }

    private final class Lookups implements ClientStream<BytesValue> {
        private final RequestContext call;
        private final Sink<BytesValue> sink;
        private final Queue<BytesValue> keys = new ArrayDeque<>();
        private final Queue<BytesValue> unsent = new ArrayDeque<>();
        private Runnable demandSignal = () -> {};
        private boolean reading;
        private boolean halfClosed;
        private boolean ended;

        Lookups(RequestContext call, Sink<BytesValue> sink) {
            this.call = call;
            this.sink = sink;
        }

        @Override
        public boolean hasDemand() {
            return keys.isEmpty() && !reading && unsent.isEmpty();
        }

        @Override
        public void onDemand(Runnable signal) {
            demandSignal = signal;
        }

        @Override
        public void request(BytesValue key) {
            keys.add(key);
            advance();
        }

        @Override
        public void halfClose() {
            halfClosed = true;
            advance();
        }

        @Override
        public void close() {
            ended = true;
            streams--;
        }

        /** Sends the last value, and then reads the next key, ends the stream, or asks for more. */
        void advance() {
            if (ended || reading || (!unsent.isEmpty() && !sink.offer(unsent.peek()))) {
                return;
            }
            unsent.clear();
            if (!keys.isEmpty()) {
                reading = true; // It stays set after an error, so nothing follows that.
                var range = RangeRequest.newBuilder().setKey(keys.remove().getValue());
                kv.range(call, range.build(), Reply.of(this::respond, sink::fail));
            } else if (halfClosed) {
                ended = true;
                sink.complete();
            } else {
                demandSignal.run();
            }
        }

        private void respond(RangeAnswer found) {
            if (found.count() == 0) {
                misses.increment();
                unsent.add(BytesValue.getDefaultInstance());
            } else {
                unsent.add(BytesValue.of(found.toMessage().getKvs(0).getValue()));
            }
            reading = false;
            advance();
        }
    }
}

package io.kvorum.tck.client;

import io.kvorum.api.Kv;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.api.Watch;
import io.kvorum.api.WatchStream;
import io.kvorum.api.answer.WatchAnswer;
import io.kvorum.api.etcdserverpb.WatchRequest;
import io.kvorum.api.rpc.Services;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.client.ClientTransport;
import io.kvorum.spi.runtime.MemoryBudget;
import java.time.Duration;
import java.util.List;

/** A right transport with one flaw before it. */
final class WrongClientTransport implements ClientTransport {
    private final ClientTransport right;
    private final ClientFlaw flaw;
    private final MemoryBudget budget;
    private volatile boolean callsEnded;
    private boolean closed;

    WrongClientTransport(ClientTransport right, ClientFlaw flaw, MemoryBudget budget) {
        this.right = right;
        this.flaw = flaw;
        this.budget = budget;
    }

    @Override
    public Encryption encryption(String url) {
        return right.encryption(url);
    }

    @Override
    public boolean countsCalls() {
        return right.countsCalls();
    }

    @Override
    public void bind() {
        try {
            right.bind();
        } catch (ComponentException failure) {
            throw flaw == ClientFlaw.CLI_7_NAMES_NO_ADDRESS ? new ComponentException("cannot listen") : failure;
        }
        if (flaw == ClientFlaw.CLI_6_ANSWERS_TOO_EARLY) {
            right.serve(Services.builder().build());
        }
    }

    @Override
    public List<String> boundUrls() {
        return right.boundUrls();
    }

    @Override
    public void beginMonitoring(Services services) {
        right.beginMonitoring(services);
    }

    @Override
    public void serve(Services services) {
        if (flaw == ClientFlaw.CLI_6_MAKES_SERVICES_UP
                && services.find(Kv.class).isEmpty()) {
            right.serve(new ScriptedServices().builder().build());
        } else {
            right.serve(services.withService(Kv.class, kv -> new WrongKv(kv, flaw, budget, () -> callsEnded))
                    .withService(Watch.class, watch -> (context, sink) -> open(watch, context, sink)));
        }
    }

    private WatchStream open(Watch watch, RequestContext context, Sink<WatchAnswer> sink) {
        WatchStream stream = watch.open(context, new WrongSink(sink, flaw));
        if (flaw != ClientFlaw.CLI_2_LEAVES_WATCHES_OPEN && flaw != ClientFlaw.CLI_13_IGNORES_DEMAND) {
            return stream;
        }
        return new WatchStream() {
            @Override
            public void request(WatchRequest request) {
                stream.request(request);
            }

            @Override
            public void close() {
                if (flaw != ClientFlaw.CLI_2_LEAVES_WATCHES_OPEN) {
                    stream.close();
                }
            }
        };
    }

    @Override
    public void drain(Duration limit) {
        switch (flaw) {
            case CLI_8_ENDS_CALLS_AT_ONCE -> {
                // close() stops listening before it hangs up, and no response may get through in between.
                callsEnded = true;
                right.close();
            }
            case CLI_8_WAITS_FOR_EVER -> right.drain(Duration.ofDays(1));
            case CLI_8_FORGETS_STREAMS -> {}
            default -> right.drain(limit);
        }
    }

    @Override
    public void close() {
        if (closed && flaw == ClientFlaw.CLI_9_CLOSES_ONCE) {
            throw new IllegalStateException("closed twice");
        }
        closed = true;
        if (flaw != ClientFlaw.CLI_9_CLOSES_NOTHING) {
            right.close();
        }
    }
}

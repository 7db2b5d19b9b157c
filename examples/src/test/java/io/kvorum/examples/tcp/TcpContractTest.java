package io.kvorum.examples.tcp;

import io.kvorum.spi.peer.PeerTransportFactory;
import io.kvorum.tck.Relay;
import io.kvorum.tck.peer.PeerTransportContract;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class TcpContractTest extends PeerTransportContract {
    private final Map<Integer, String> urls = new HashMap<>();

    @Override
    protected PeerTransportFactory factory() {
        return new TcpPlugin();
    }

    /** The system gives higher ports to outgoing connections, and could take one while its member restarts. */
    @Override
    protected String listenUrl(int member) {
        return urls.computeIfAbsent(
                member,
                absent -> Stream.generate(() -> "http://127.0.0.1:"
                                + ThreadLocalRandom.current().nextInt(12_000, 30_000))
                        .filter(url -> !urls.containsValue(url) && !Relay.isListening(url))
                        .findFirst()
                        .orElseThrow());
    }

    @Override
    protected boolean listensWithoutCluster() {
        return true;
    }

    @Override
    protected boolean failsOnWarnings() {
        return true;
    }
}

package io.kvorum.benchmarks.compare;

import com.google.common.base.Preconditions;
import com.google.common.collect.Iterables;
import io.kvorum.benchmarks.server.MeasuredMember;
import io.kvorum.benchmarks.server.MeasuredServer;
import io.kvorum.benchmarks.server.ServerCommand;
import io.kvorum.testing.PeerProxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Delays the traffic between members with the test kit's proxies. Each listens at the address that its member advertises. Needs Linux. */
final class PeerDelay implements AutoCloseable {
    private static final String LISTEN = "--listen-peer-urls=http://127.0.0.1:";
    private static final String ADVERTISE = "--initial-advertise-peer-urls=http://127.0.0.1:";

    private final List<PeerProxy> proxies = new ArrayList<>();
    private final List<Long> pids = new ArrayList<>();

    /** Like {@link ServerCommand#start}, but behind proxies. */
    MeasuredServer start(ServerCommand command) {
        Preconditions.checkArgument(
                command.words().containsAll(List.of(LISTEN + "{peer}", ADVERTISE + "{peer}")),
                "to delay its peers, %s needs %s{peer} and %s{peer}",
                command.name(),
                LISTEN,
                ADVERTISE);
        MeasuredServer server =
                command.replacing(LISTEN + "{peer}", LISTEN + "{spare}").create();
        server.members().forEach(member -> proxies.add(new PeerProxy(port(member, ADVERTISE), port(member, LISTEN))));
        server.launch();
        server.members().forEach(server::awaitAnswer);
        pids.addAll(server.pids());
        return server;
    }

    private static int port(MeasuredMember member, String flag) {
        return Integer.parseInt(
                Iterables.find(member.command(), word -> word.startsWith(flag)).substring(flag.length()));
    }

    /** For all servers; there is no delay at first. */
    void setRoundTrip(Duration roundTrip) {
        proxies.forEach(proxy -> pids.forEach(pid -> proxy.delay(pid, roundTrip.dividedBy(2))));
    }

    @Override
    public void close() {
        proxies.forEach(PeerProxy::close);
    }
}

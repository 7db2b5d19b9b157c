package io.kvorum.simulation;

import io.kvorum.api.KeepAliveStream;
import io.kvorum.api.Lease;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.etcdserverpb.LeaseKeepAliveRequest;
import io.kvorum.api.etcdserverpb.LeaseKeepAliveResponse;
import io.kvorum.simulation.node.SimulatedNode;
import io.kvorum.tck.sim.Simulation;
import java.time.Duration;
import java.util.List;

/** Renews its leases on one stream to one member, all at once like etcd's client, and reconnects when the stream or the member ends. */
final class RenewingClient implements Sink<LeaseKeepAliveResponse> {
    private static final Duration TICK = Duration.ofMillis(500);

    private final Simulation simulation;
    private final SimulatedNode member;
    private final List<Long> leases;
    private final Duration interval;
    private KeepAliveStream stream;
    private int connectedLife;
    private long nextRenewal;
    private long unconfirmed;

    RenewingClient(Simulation simulation, SimulatedNode member, List<Long> leases, Duration interval) {
        this.simulation = simulation;
        this.member = member;
        this.leases = leases;
        this.interval = interval;
        tick();
    }

    private void tick() {
        simulation.after(TICK, this::tick);
        if (!member.isServing()) {
            return;
        }
        if (connectedLife != member.lives()) {
            connectedLife = member.lives();
            unconfirmed = 0;
            nextRenewal = 0;
            stream = member.services()
                    .find(Lease.class)
                    .orElseThrow()
                    .keepAlive(RequestContext.background(Runnable::run), this);
        }
        if (unconfirmed == 0 && simulation.nanoseconds() >= nextRenewal) {
            nextRenewal = simulation.nanoseconds() + interval.toNanos();
            unconfirmed = leases.size();
            leases.forEach(lease -> stream.request(
                    LeaseKeepAliveRequest.newBuilder().setID(lease).build()));
        }
    }

    @Override
    public boolean offer(LeaseKeepAliveResponse response) {
        unconfirmed--;
        return true;
    }

    @Override
    public boolean isReady() {
        return true;
    }

    @Override
    public void onReady(Runnable signal) {}

    @Override
    public void complete() {}

    @Override
    public void fail(KvorumException failure) {
        connectedLife = 0;
    }
}

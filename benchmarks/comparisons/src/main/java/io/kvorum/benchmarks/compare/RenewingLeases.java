package io.kvorum.benchmarks.compare;

import io.kvorum.benchmarks.load.ClientAddress;
import io.kvorum.benchmarks.load.LeaseRenewer;
import io.kvorum.benchmarks.load.LeasedKeys;
import io.kvorum.benchmarks.load.LoadConnections;
import io.kvorum.benchmarks.result.Figure;
import io.kvorum.benchmarks.server.MeasuredMember;
import io.kvorum.benchmarks.server.MeasuredServer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Counts the leases that are lost although their clients renew them. The leader is killed during a mass expiry, then all members are
 * killed, and then a second mass expiry is measured.
 *
 * @param leases the number of renewed leases, and of due ones in each expiry
 * @param secondsMax after which the remaining leases of the second expiry are counted instead
 */
record RenewingLeases(long leases, double secondsMax) implements ServerTrial {
    /** The default of a session in etcd's Go client. */
    private static final long TTL_SECONDS = 60;

    /** The renewals of a set begin as soon as it is granted, because granting all leases can take longer than the TTL. */
    private static final long SET_LEASES = 20_000;

    @Override
    public int membersMin() {
        return 3;
    }

    @Override
    public List<Result> measure(MeasuredServer server) throws InterruptedException {
        return List.of(new Result("lease-renewal", server.supervise(() -> measureRenewals(server))));
    }

    private Map<Figure, Double> measureRenewals(MeasuredServer server) throws InterruptedException {
        List<ClientAddress> members = server.addresses();
        List<LeasedKeys> sets = new ArrayList<>();
        List<LeaseRenewer> renewers = new ArrayList<>();
        try {
            for (long granted = 0; granted < leases; granted += SET_LEASES) {
                LeasedKeys set = LeasedKeys.unique(Math.min(SET_LEASES, leases - granted));
                sets.add(set);
                try (LoadConnections connections = server.connectToLeader(LeasedKeys.CONNECTIONS)) {
                    set.grant(connections, () -> TTL_SECONDS);
                    renewers.add(new LeaseRenewer(members, set, TTL_SECONDS));
                    set.attach(connections);
                }
            }
            return measureKills(server, sets);
        } finally {
            renewers.forEach(LeaseRenewer::close);
        }
    }

    private Map<Figure, Double> measureKills(MeasuredServer server, List<LeasedKeys> renewed)
            throws InterruptedException {
        DueLeases.grant(server, leases).awaitDue();
        TimeUnit.SECONDS.sleep(1);
        server.secondsToRestart(server.awaitLeader(), true);
        restartAll(server);
        long unrenewedWouldExpire = System.nanoTime() + TimeUnit.SECONDS.toNanos(TTL_SECONDS + 5);

        Map<Figure, Double> figures =
                LeaseExpiry.figures(DueLeases.grant(server, leases).awaitExpiry(secondsMax));
        TimeUnit.NANOSECONDS.sleep(unrenewedWouldExpire - System.nanoTime());
        ClientAddress leader = server.awaitLeader().address();
        long kept = renewed.stream()
                .mapToLong(set -> leader.call(60, set::countExisting))
                .sum();
        figures.put(Figure.LEASES_LOST, (double) (leases - kept));
        return figures;
    }

    private static void restartAll(MeasuredServer server) throws InterruptedException {
        server.members().forEach(MeasuredMember::kill);
        for (MeasuredMember member : server.members()) {
            member.awaitEnd();
            member.start();
        }
        server.members().forEach(server::awaitRead);
    }
}

package io.kvorum.engine.lease;

/**
 * The limit on expiries that an operator has set (R132, R133).
 *
 * @param perSecond 0 to expire leases as fast as the cluster can commit their revocations
 */
public record ExpiryRate(int perSecond) {
    /** The fixed rate of etcd. An adaptive rate falls back to it, and takes its spreading as the upper bound. */
    static final ExpiryRate ETCD = new ExpiryRate(1_000);

    boolean isFixed() {
        return perSecond > 0;
    }

    /** How many leases may be revoked between two scans. */
    long perScan(boolean headroom) {
        long limit =
                isFixed() ? Math.max(1, perSecond * LeaseDeadlines.SCAN_INTERVAL.toMillis() / 1_000) : Long.MAX_VALUE;
        return headroom ? limit : Math.min(limit, ETCD.perScan(true));
    }

    /** From this number of leases on, a new leader spreads their deadlines. */
    int spreadFrom() {
        return isFixed() ? perSecond : ETCD.perSecond;
    }

    /** How many of the spread deadlines fall into one second. */
    int spreadPerSecond() {
        return spreadFrom() - spreadFrom() / 4;
    }
}

package io.kvorum.e2e.cluster;

import io.kvorum.testing.TestCluster;

/**
 * A {@link Load} with its {@link Judgement}, for tests in other packages: clients put, get and watch at all members in the background.
 * The test's own writes must be single puts of values that are unique, and it must not compact.
 */
public final class CheckedLoad implements AutoCloseable {
    private final Load load;
    private final Judgement judgement;

    /** Starts the clients. The seed selects their keys and operations. */
    public CheckedLoad(TestCluster cluster, long seed) {
        load = new Load(cluster, seed);
        judgement = new Judgement(cluster, load);
    }

    /** Blocks until the cluster has acknowledged more puts. {@code phase} completes the failure message. */
    public void awaitProgress(String phase) {
        load.awaitProgress(phase);
    }

    /**
     * Stops the writes. Fails unless the responses were linearizable, every member has every acknowledged put, and the watches received
     * each event once and in order.
     */
    public void stopAndVerify() {
        load.stopClients();
        judgement.passFinally();
    }

    @Override
    public void close() {
        load.close();
    }
}

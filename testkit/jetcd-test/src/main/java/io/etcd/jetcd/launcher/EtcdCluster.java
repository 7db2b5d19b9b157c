package io.etcd.jetcd.launcher;

import java.net.URI;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A test cluster with the methods of all jetcd releases since 0.5. Unlike the original, it does not extend Testcontainers'
 * {@code Startable}, so Testcontainers is not required.
 */
public interface EtcdCluster extends AutoCloseable {
    /** Starts all members and blocks until they are ready. Does nothing if they are running. */
    void start();

    /** Stops all members. They keep their data and endpoints for the next {@link #start}. */
    void stop();

    /** Stops all members and discards their data. */
    @Override
    void close();

    /** Stops the running members, then starts all members. */
    void restart();

    /** Same as {@link #restart()}, with a delay between stopping and starting. */
    void restart(long delay, TimeUnit unit) throws InterruptedException;

    String clusterName();

    /** Returns the client URL of each member. */
    List<URI> clientEndpoints();

    /** Returns the peer URL of each member. These only identify the members; nothing listens on them. */
    List<URI> peerEndpoints();

    List<EtcdContainer> containers();

    /** The name of {@link #clientEndpoints} in jetcd before 0.6. */
    default List<URI> getClientEndpoints() {
        return clientEndpoints();
    }

    /** The name of {@link #peerEndpoints} in jetcd before 0.6. */
    default List<URI> getPeerEndpoints() {
        return peerEndpoints();
    }
}

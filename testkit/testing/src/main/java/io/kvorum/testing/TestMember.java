package io.kvorum.testing;

import io.kvorum.api.etcdserverpb.StatusRequest;
import io.kvorum.api.etcdserverpb.StatusResponse;
import io.kvorum.api.rpc.Services;
import io.kvorum.client.EtcdClient;
import io.kvorum.client.error.EtcdException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A member of a {@link TestCluster}. Its data survives restarts until the cluster is closed. Thread-safe; calls that change its state run
 * one at a time.
 */
public final class TestMember {
    private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration AWAIT_TIMEOUT = Duration.ofSeconds(90);

    private final MemberFiles files;
    private final MemberHost host;
    private final Faults network;
    private final Queue<Runnable> closeActions = new ConcurrentLinkedQueue<>();

    /** Set once authentication is enabled. */
    private volatile @Nullable Supplier<EtcdClient> root;

    TestMember(MemberFiles files, MemberHost host, Faults network) {
        this.files = files;
        this.host = host;
        this.network = network;
    }

    /** Returns {@code n1}, {@code n2}, … for the founding members, or the name given to {@link TestCluster#newMember}. */
    public String name() {
        return files.member();
    }

    /** Returns the client URL, which stays the same across restarts. */
    public String endpoint() {
        return host.endpoint();
    }

    boolean isProcess() {
        return host instanceof ProcessMember;
    }

    ProcessMember asProcess() {
        if (host instanceof ProcessMember process) {
            return process;
        }
        throw new UnsupportedOperationException(
                "member " + name() + " runs in this JVM; call processes() on the cluster's builder");
    }

    /** Returns its data directory. If the member keeps its data in memory, the directory has no log and no storage. */
    public Path dataDirectory() {
        return files.data().toAbsolutePath();
    }

    /**
     * Returns the process of its last start, which may have exited.
     *
     * @throws IllegalStateException if it was never started
     * @throws UnsupportedOperationException if it runs in this JVM
     */
    public ChildProcess process() {
        return asProcess().started();
    }

    /**
     * Returns the URL on which it listens for peers. Its {@link #peerUrl} leads there through the proxy that injects network faults.
     *
     * @throws UnsupportedOperationException if it runs in this JVM
     */
    public String listenPeerUrl() {
        return asProcess().listenPeerUrl();
    }

    /** Returns the peer URL. For a member in this JVM it is only an identifier; nothing listens on it. */
    public String peerUrl() {
        return host.peerUrl();
    }

    /**
     * Returns the server's services, for calls that bypass the network. Only for a member in this JVM.
     *
     * @throws IllegalStateException if the member is not running
     * @throws UnsupportedOperationException if it is a child process; connect to its {@link #endpoint} instead
     */
    public Services services() {
        return host.services();
    }

    /** Returns whether the member is running and not paused. */
    public boolean isRunning() {
        return host.isRunning();
    }

    /**
     * Restarts the member with its data, and blocks until it is ready, which requires a quorum. Resumes a paused member, and does nothing
     * if it is running.
     *
     * @throws IllegalStateException if its process exits; the message includes its output
     * @throws AssertionError if it is not ready within 90 seconds
     */
    public synchronized void start() {
        host.start();
    }

    /**
     * Starts the member's process with its data, and returns without waiting. Use it for a start that should fail, or that needs other
     * members to be started too.
     *
     * @param flags for this start only, such as {@code --force-new-cluster}; they override earlier flags of the same name
     * @throws IllegalStateException if it is running or paused
     * @throws UnsupportedOperationException if it runs in this JVM
     */
    public synchronized void launch(String... flags) {
        asProcess().launch(List.of(flags));
    }

    /**
     * Blocks until a member that was {@linkplain #launch launched} serves clients and has a leader.
     *
     * @throws IllegalStateException if its process exits; the message includes its output
     * @throws AssertionError if it is not ready within 90 seconds
     * @throws UnsupportedOperationException if it runs in this JVM
     */
    public void awaitReady() {
        asProcess().awaitReady();
    }

    /**
     * Stops the member gracefully and blocks until it is down: requests in flight complete, and a leader transfers leadership first. A
     * paused member is resumed first. Does nothing if it is down.
     */
    public synchronized void stop() {
        host.stop();
    }

    /**
     * Stops the member abruptly, like {@code kill -9}, and blocks until it is down. Requests in flight get no response, and peers are not
     * notified. Data that it has written is kept. Does nothing if it is down.
     */
    public synchronized void kill() {
        host.kill();
    }

    /**
     * Suspends the member until {@link #resume}, like a machine that is swapping or being migrated. It responds to neither clients nor
     * peers, but its connections stay open. A child process gets SIGSTOP.
     *
     * @throws IllegalStateException if it is down
     */
    public synchronized void pause() {
        host.pause();
    }

    /**
     * Resumes a paused member (SIGCONT). Does nothing if it is running.
     *
     * @throws IllegalStateException if its process is down
     */
    public synchronized void resume() {
        host.resume();
    }

    /**
     * Slows down each sync of its write-ahead log, until {@link TestCluster#heal()}.
     *
     * @throws UnsupportedOperationException if its data is not in memory
     */
    public void slowDisk(Duration delay) {
        host.disk().slow(delay);
    }

    /**
     * Simulates a full disk until {@link TestCluster#heal()}. A leader transfers leadership to a member that has space. If there is
     * none, writes fail with {@code etcdserver: mvcc: database space exceeded}, and reads succeed.
     *
     * @throws UnsupportedOperationException if its data is not in memory
     */
    public void fullDisk() {
        host.disk().fill();
    }

    /** Undoes {@link #slowDisk} and {@link #fullDisk}. */
    void mendDisk() {
        host.mendDisk();
    }

    /**
     * Returns the output of its process since the last start. Also works while it is down.
     *
     * @throws UnsupportedOperationException if it runs in this JVM, where it logs to this JVM's log
     */
    public String log() {
        return host.log();
    }

    /**
     * Partitions the member from all others, in both directions, until {@link TestCluster#heal()}. Clients can still reach it.
     *
     * @throws UnsupportedOperationException if it is a child process and the system is not Linux
     */
    public void isolate() {
        network.isolate(name());
    }

    /**
     * Cuts the member off in one direction, until {@link TestCluster#heal()}. A child process loses the connections that it opens to other
     * members, and keeps those that they open. In this JVM, the member's messages and calls are dropped.
     *
     * @throws UnsupportedOperationException if it is a child process and the system is not Linux
     */
    public void cutOutgoing() {
        network.cutOutgoing(name());
    }

    /** Returns whether the member is running and considers itself the leader. A partitioned leader can do so for an election timeout. */
    public boolean leads() {
        return status().filter(
                        status -> status.getLeader() == status.getHeader().getMemberId())
                .isPresent();
    }

    /** Returns the member's status; empty if it is not running or does not respond within a few seconds. */
    public Optional<StatusResponse> status() {
        Supplier<EtcdClient> caller = root;
        if (caller == null || !host.isRunning()) {
            return host.status();
        }
        try {
            return Optional.of(caller.get()
                    .at(endpoint())
                    .within(STATUS_TIMEOUT)
                    .maintenance()
                    .status(StatusRequest.getDefaultInstance()));
        } catch (EtcdException noAnswer) {
            return Optional.empty();
        }
    }

    /**
     * Returns the member's status as soon as it responds.
     *
     * @throws AssertionError if it does not respond within 90 seconds
     */
    public StatusResponse awaitStatus() {
        return Await.answer(AWAIT_TIMEOUT, () -> "a status of " + report(), this::status);
    }

    /** Registers an action, such as closing a client, that runs when the member is discarded or its cluster is closed. */
    public void onClose(Runnable action) {
        closeActions.add(action);
    }

    /** Describes the member for a failure message. */
    String report() {
        return this + (isProcess() ? "\n" + asProcess().logTail() : "");
    }

    /** Sets the client to use once authentication is enabled. */
    void askAs(Supplier<EtcdClient> newRoot) {
        root = newRoot;
    }

    synchronized void close() {
        host.close();
        for (Runnable action = closeActions.poll(); action != null; action = closeActions.poll()) {
            action.run();
        }
    }

    @Override
    public String toString() {
        return name() + (isRunning() ? " at " + endpoint() : " (down)");
    }
}

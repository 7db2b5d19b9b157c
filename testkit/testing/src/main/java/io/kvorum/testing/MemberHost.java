package io.kvorum.testing;

import io.kvorum.api.etcdserverpb.StatusResponse;
import io.kvorum.api.rpc.Services;
import java.util.Optional;

/** Where a member runs: in this JVM, or as a process. {@link TestMember} tells what the methods mean, and makes changes wait for one another. */
interface MemberHost extends AutoCloseable {
    String endpoint();

    /** Where the other members find it. */
    String peerUrl();

    boolean isRunning();

    void start();

    void stop();

    void kill();

    void pause();

    void resume();

    /** Below its log, to make it slow or full. */
    Disk disk();

    /** Does nothing if it has none that can be damaged. */
    default void mendDisk() {}

    Optional<StatusResponse> status();

    Services services();

    String log();

    /** Kills it and gives back what it holds in this JVM. May be repeated. */
    @Override
    void close();
}

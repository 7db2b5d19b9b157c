package io.kvorum.server.bootstrap;

import io.kvorum.engine.cluster.MembersProtocol.Members;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Asks members about their cluster, before this one belongs to it. Calls block. */
public interface ClusterInquiry extends AutoCloseable {
    /**
     * Asks those who listen at peer URLs, all at once, who belongs to their cluster.
     *
     * @return their answers in the order of the URLs, without those who do not answer in time or know no members yet
     */
    List<Members> askMembers(List<String> urls, Duration limit);

    /** Like {@link #askMembers}, for members that may not have started yet: a missing response is no reason to warn. */
    default List<Members> askMembersIfRunning(List<String> urls, Duration limit) {
        return askMembers(urls, limit);
    }

    /**
     * Asks whoever listens at a peer URL which version its cluster has agreed upon, such as {@code 3.7.0}.
     *
     * @return empty if nobody answers in time, or nothing was agreed upon yet
     */
    Optional<String> askClusterVersion(String url, Duration limit);

    @Override
    default void close() {}
}

package io.kvorum.engine.lifecycle;

import io.kvorum.spi.ComponentException;
import io.kvorum.spi.MemberId;

/**
 * The data directory, as the {@link LifeCycle} sees it. Every method may block and throw a {@link ComponentException}. All but
 * {@link #inspect} apply to the directory that was inspected last, and a change is durable when its method returns.
 */
public interface MemberDirectory {

    /** Inspects the directory that is now at the path. Fails if an operator has to act first, as after {@link #markConflict}. */
    Inspection inspect();

    /** Fails if the data was written by other plug-ins or is an interrupted restore. Neither is damage. */
    void requireMatchingSettings();

    /** Fails if a replacement could not solve the problem, for example for lack of space. */
    void requireReplaceable();

    /** Writes the identity of a new member. If the directory already has these IDs, it updates only the name of the log. */
    void record(long clusterId, MemberId id);

    /** Moves the data aside, which leaves the directory empty and deletes nothing. */
    void setDataAside();

    /** Records that the data must be replaced. */
    void markLost(String reason);

    void clearLostMark();

    /** Records that no member may start here until an operator has chosen between two sets of data. */
    void markConflict(String reason);
}

package io.kvorum.engine.join;

import io.kvorum.spi.MemberId;
import java.util.OptionalLong;

/** What an {@link Applicant} found in its data directory. */
public sealed interface LocalData {

    /** Nothing that another member can rely on. */
    record Empty() implements LocalData {}

    /** The member has agreed to found its cluster, and has not voted or acknowledged anything yet. */
    record Agreed() implements LocalData {}

    /** The member was admitted and has a log, but needs the member list again because its first start was interrupted. */
    record Joining(long clusterId, MemberId id) implements LocalData {}

    /**
     * The data is damaged, rolled back or corrupt.
     *
     * @param clusterId empty if the identity cannot be read
     */
    record Lost(OptionalLong clusterId) implements LocalData {}

    /** The data belongs to a removed member. If another member has its peer URLs, the disk was rolled back past a replacement. */
    record Removed(long clusterId, MemberId id) implements LocalData {}
}

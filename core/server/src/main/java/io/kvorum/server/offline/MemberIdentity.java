package io.kvorum.server.offline;

import io.kvorum.spi.MemberId;

/**
 * Whose data a directory holds, and which parts wrote them.
 *
 * @param wal name of the log; {@code none} if the consensus algorithm keeps none
 * @param isStarted whether the member's first start has come to its end; before, the data are of no use
 * @param release that served there last; empty if it is not known
 */
public record MemberIdentity(
        long clusterId,
        MemberId memberId,
        String consensus,
        String wal,
        String storage,
        boolean isStarted,
        String release) {}

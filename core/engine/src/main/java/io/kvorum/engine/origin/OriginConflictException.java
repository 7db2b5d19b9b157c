package io.kvorum.engine.origin;

import io.kvorum.engine.cluster.History;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.MemberId;

/** This member's history is not the cluster's. It is no data loss, so {@code --auto-rejoin} leaves the choice to the operator. */
public final class OriginConflictException extends ComponentException {
    private static final long serialVersionUID = 1L;

    private OriginConflictException(String message) {
        super(message);
    }

    /** @param others describes the members of the majority */
    static OriginConflictException inMinority(MemberId self, History own, String others) {
        String keepOwn = own instanceof History.Restored
                ? "stop all members, and restore this member's backup on every one, with the same release"
                : "stop all members, start this one once with --force-new-cluster, and add the others again with empty"
                        + " data directories";
        return new OriginConflictException("this member's history differs from that of the majority: it "
                + describe(own) + ", but " + others + ". The same backup was not restored on all members. "
                + remedies(self, keepOwn));
    }

    static OriginConflictException restoredAgain(MemberId self, MemberId witness) {
        return new OriginConflictException(
                "this member was restored from a backup with which its cluster began earlier:"
                        + " member " + witness + " has run with it since then, and was not restored again. "
                        + remedies(
                                self,
                                "stop all members, and restore this member's backup on every one, with the same release"));
    }

    private static String remedies(MemberId self, String keepOwn) {
        return "To keep the other members' data, move this member's data directory away; then start it with --auto-rejoin,"
                + " or replace it with \"kvorumctl member remove " + self
                + "\" and \"kvorumctl member add\". To keep this"
                + " member's data, " + keepOwn;
    }

    static String describe(History history) {
        return history instanceof History.Restored restored
                ? "began with a restore (origin " + restored.origin() + ")"
                : "began empty or was restored by an earlier release";
    }
}

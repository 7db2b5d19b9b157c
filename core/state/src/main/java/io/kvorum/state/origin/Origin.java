package io.kvorum.state.origin;

import io.kvorum.spi.MemberId;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * Identifies the state with which a restored cluster began. A cluster that was founded empty, or restored by an earlier release, has none.
 *
 * <p>It is stored as an ID in the list of removed members. Every release and every consensus plug-in replicates that list, keeps it for
 * ever, and passes it to joining members, and every release reports it to its peers. So a member has and reports its origin even if its
 * release does not know what an origin is. The layout of the ID never changes:
 *
 * <pre>
 * "org" (3 bytes) · format 1 (1 byte) · fingerprint (4 bytes)
 * </pre>
 *
 * A real member's ID has this form by accident once in four billion times.
 */
public record Origin(int fingerprint) {
    private static final long TAG = 0x6f726701;

    /** The origin among the removed IDs of a membership. */
    public static Optional<Origin> in(List<MemberId> removed) {
        return removed.stream().filter(Origin::isOrigin).findFirst().map(id -> new Origin((int) id.value()));
    }

    /** The removed IDs that belonged to members. */
    public static List<MemberId> excludedFrom(List<MemberId> removed) {
        return removed.stream().filter(id -> !isOrigin(id)).toList();
    }

    private static boolean isOrigin(MemberId id) {
        return id.value() >>> Integer.SIZE == TAG;
    }

    /** Its entry in the list of removed members. */
    public MemberId id() {
        return new MemberId(TAG << Integer.SIZE | Integer.toUnsignedLong(fingerprint));
    }

    @Override
    public String toString() {
        return HexFormat.of().toHexDigits(fingerprint);
    }
}

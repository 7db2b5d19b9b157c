package io.kvorum.utl.member;

import io.kvorum.cli.CommandLine;
import io.kvorum.cli.Flag;
import io.kvorum.state.era.Gap;
import io.kvorum.state.mvcc.RevisionBump;
import java.util.OptionalLong;

/** {@code --bump-revision}, of the commands whose result may lack writes that clients have seen. */
public final class BumpFlag {
    private static final String NAME = "bump-revision";

    public static final Flag FLAG = new Flag(
            NAME,
            '\0',
            Flag.Kind.UINT,
            "",
            "increase the revision by exactly this amount and mark it as compacted; if not given, revisions that clients"
                    + " may have seen elsewhere are skipped",
            false);

    private BumpFlag() {}

    /** The amount, which is unsigned; empty if the flag is not given. */
    public static OptionalLong given(CommandLine line) {
        return line.isGiven(NAME) ? OptionalLong.of(Long.parseUnsignedLong(line.text(NAME))) : OptionalLong.empty();
    }

    /** The given amount, or else an era with a gap. */
    public static RevisionBump orElse(OptionalLong given, Gap gap) {
        return given.isPresent() ? RevisionBump.exactly(given.getAsLong()) : RevisionBump.by(gap);
    }
}

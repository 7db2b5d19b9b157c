package io.kvorum.utl.archive;

import com.google.protobuf.ByteString;
import io.kvorum.archive.catalogue.Positions;
import io.kvorum.archive.format.Inventory;
import io.kvorum.archive.recovery.Selection;
import io.kvorum.archive.recovery.Target;
import io.kvorum.cli.CommandLine;
import io.kvorum.cli.Failure;
import io.kvorum.cli.text.Quoted;
import io.kvorum.cli.text.Text;
import io.kvorum.cli.text.TypedTime;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.export.ExportPosition;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The state that the flags of {@code archive restore} select. */
record RestorePoint(Inventory timeline, Target target) {
    private static final String DELETED_KEY = "before-delete-of";
    private static final String PREFIX = "prefix";

    /** With several members, each run of the command must select the same state. */
    static RestorePoint of(OpenArchive archive, boolean severalMembers) throws IOException {
        CommandLine line = archive.line();
        if (Stream.of("at", "revision", DELETED_KEY).filter(line::isGiven).count() > 1) {
            throw Failure.badArguments("specify only one of --at, --revision and --" + DELETED_KEY);
        }
        Failure.require(!line.isGiven(PREFIX) || line.isGiven(DELETED_KEY), "--" + PREFIX + " needs --" + DELETED_KEY);
        Optional<TypedTime> at = archive.time("at");
        if (severalMembers
                && !line.isGiven("revision")
                && at.map(TypedTime::isRelative).orElse(true)) {
            throw Failure.badArguments(
                    "all members must restore the same state; specify --revision or an absolute --at,"
                            + " or create one --snapshot-file for all of them");
        }
        if (line.isGiven(DELETED_KEY)) {
            return beforeDeletion(archive, Text.message(line.text(DELETED_KEY)));
        }
        Target target = line.isGiven("revision")
                ? Target.revision(line.number("revision"))
                : at.map(time -> Target.time(time.instant())).orElse(Target.LATEST);
        Selection selection = archive.select(target);
        return new RestorePoint(selection.timeline(), selection.target());
    }

    private static RestorePoint beforeDeletion(OpenArchive archive, ByteString key) throws IOException {
        boolean isPrefix = archive.line().isOn(PREFIX);
        Predicate<ByteString> keys = isPrefix ? each -> each.startsWith(key) : key::equals;
        AtomicReference<ExportPosition> last = new AtomicReference<>();
        List<Inventory> found = new ArrayList<>();
        Workspace.run(
                archive,
                state -> new DeletionProbe(archive, state, keys, last::set)
                        .search(true)
                        .ifPresent(found::add));
        if (found.isEmpty()) {
            throw new ComponentException("the archive contains no deletion of "
                    + (isPrefix ? "a key with the prefix " : "the key ") + Quoted.quote(key.toByteArray())
                    + "; 'kvorumutl archive log --prefix' shows the changes under a prefix");
        }
        ExportPosition deletion = Objects.requireNonNull(last.get());
        archive.invocation()
                .error()
                .line((isPrefix ? "a key with the prefix" : "the key") + " was last deleted in "
                        + Positions.describe(deletion));
        ExportPosition end = archive.selected().lastRecoverable().orElseThrow().newest();
        archive.invocation()
                .error()
                .line("the archive ends at " + Positions.describe(end) + "; a later deletion would not be in it");
        return new RestorePoint(found.get(0), Target.index(deletion.index() - 1));
    }
}

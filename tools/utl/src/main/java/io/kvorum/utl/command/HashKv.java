package io.kvorum.utl.command;

import io.kvorum.cli.Command;
import io.kvorum.cli.CommandLine;
import io.kvorum.cli.Flag;
import io.kvorum.cli.Invocation;
import io.kvorum.cli.Mistakes;
import io.kvorum.cli.output.Facts;
import io.kvorum.cli.output.Printer;
import io.kvorum.state.mvcc.KeyHash;
import io.kvorum.utl.member.DataPaths;
import io.kvorum.utl.source.Source;
import io.kvorum.utl.source.Sources;

/** {@code hashkv}: the hash of the key history, which is the same on all members of a cluster (T364, T370, T388). */
public final class HashKv {
    private HashKv() {}

    /** The command. */
    public static Command command() {
        return new Command(
                        "hashkv",
                        "<filename>",
                        "Prints the hash of the key-value history in a snapshot file or data directory")
                .describe("""
                        Prints the hash of the key-value history up to a revision, that revision, and the compaction revision.
                        Reads a snapshot file of etcd or Kvorum, or the data directory of a stopped member, without modifying it.
                        For a running member, use "kvorumctl endpoint hashkv".\
                        """)
                .with(Flag.number("rev", "highest revision to hash; 0 for the latest"))
                .countsArguments()
                .runs(new Work(HashKv::run));
    }

    private static void run(CommandLine line, Invocation invocation) {
        if (line.words().size() != 1) {
            throw Mistakes.badFlag(
                    line.command(),
                    new IllegalArgumentException(
                            "accepts 1 arg(s), received " + line.words().size()),
                    invocation);
        }
        String name = line.words().get(0);
        Printer printer = Work.printer(line, invocation);
        Work.requireFile(name, "stat", invocation);
        try (Source source = Sources.open(
                () -> Work.memberFiles(line, invocation), DataPaths.of(invocation, name), null, Work.patience(line))) {
            Sources.requireComplete(source);
            KeyHash hash = source.state().keys().hash(line.number("rev"));
            source.verifyChecksum();
            printer.print(new Facts()
                    .number("hash", "Hash", Integer.toUnsignedLong(hash.hash()))
                    .number("hashRevision", "Hash revision", hash.hashRevision())
                    .number("compactRevision", "Compact revision", hash.compactRevision()));
        }
    }
}

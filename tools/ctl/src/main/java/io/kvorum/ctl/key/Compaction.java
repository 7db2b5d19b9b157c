package io.kvorum.ctl.key;

import io.kvorum.api.etcdserverpb.CompactionRequest;
import io.kvorum.api.etcdserverpb.CompactionResponse;
import io.kvorum.cli.Action;
import io.kvorum.cli.Command;
import io.kvorum.cli.CommandLine;
import io.kvorum.cli.Failure;
import io.kvorum.cli.Flag;
import io.kvorum.cli.Invocation;
import io.kvorum.cli.text.Numbers;
import io.kvorum.ctl.session.Session;

/** Compacts the key history (T130–T135). */
public final class Compaction implements Action {
    public static Command command() {
        return new Command("compaction", "[options] <revision>", "Compacts the key history up to a revision")
                .with(Flag.bool("physical", "wait until the compacted revisions are removed from the storage"))
                .countsArguments()
                .runs(new Compaction());
    }

    @Override
    public void run(CommandLine line, Invocation invocation) {
        if (line.words().size() != 1) {
            throw Failure.badArguments("compaction command needs 1 argument");
        }
        CompactionRequest.Builder request = CompactionRequest.newBuilder().setPhysical(line.isOn("physical"));
        try {
            request.setRevision(Numbers.signed(line.words().get(0), 10));
        } catch (NumberFormatException wrong) {
            throw new Failure(Failure.ERROR, String.valueOf(wrong.getMessage()));
        }
        try (Session session = Session.open(line, invocation)) {
            session.ask("etcdserverpb.KV/Compact", request.build(), CompactionResponse.parser());
            invocation.out().line("compacted revision " + request.getRevision());
        }
    }
}

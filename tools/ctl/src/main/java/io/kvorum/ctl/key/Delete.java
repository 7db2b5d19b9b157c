package io.kvorum.ctl.key;

import io.kvorum.api.etcdserverpb.DeleteRangeRequest;
import io.kvorum.api.etcdserverpb.DeleteRangeResponse;
import io.kvorum.cli.Action;
import io.kvorum.cli.Command;
import io.kvorum.cli.CommandLine;
import io.kvorum.cli.Failure;
import io.kvorum.cli.Flag;
import io.kvorum.cli.Invocation;
import io.kvorum.cli.process.Pause;
import io.kvorum.cli.process.Progress;
import io.kvorum.cli.text.Quoted;
import io.kvorum.ctl.output.DeleteView;
import io.kvorum.ctl.session.KeyRange;
import io.kvorum.ctl.session.Session;
import java.util.List;

/** Removes keys (T100–T108). */
public final class Delete implements Action {
    private static final long WARNING_DELAY = 2_000_000_000;

    public static Command command() {
        return new Command("del", "[options] <key> [range_end]", "Deletes a key or a range of keys")
                .with(
                        Flag.bool("prefix", "delete all keys with the prefix <key>"),
                        Flag.bool("prev-kv", "print the deleted key-value pairs"),
                        Flag.bool("from-key", "delete all keys greater than or equal to <key>"),
                        Flag.bool("range", "delete all keys from <key> up to, but excluding, [range_end]"))
                .countsArguments()
                .runs(new Delete());
    }

    @Override
    public void run(CommandLine line, Invocation invocation) {
        DeleteRangeRequest request = request(line, invocation);
        try (Session session = Session.open(line, invocation)) {
            session.print(new DeleteView(ask(session, request, invocation)));
        }
    }

    /** A range is deleted atomically, so the server reports no progress before it responds. */
    private static DeleteRangeResponse ask(Session session, DeleteRangeRequest request, Invocation invocation) {
        try (Progress progress = new Progress(invocation)) {
            if (!request.getRangeEnd().isEmpty()) {
                progress.waitFor("Deleting keys");
            }
            return session.ask("etcdserverpb.KV/DeleteRange", request, DeleteRangeResponse.parser());
        }
    }

    /**
     * Builds the request for a command line or a line of {@code txn}. A range end needs {@code --range}; etcdctl only warns and
     * pauses (T104).
     */
    static DeleteRangeRequest request(CommandLine line, Invocation invocation) {
        List<String> words = line.words();
        if (words.isEmpty() || words.size() > 2) {
            throw Failure.badArguments("del command needs one argument as key and an optional argument as range_end");
        }
        KeyRange.check(line);
        KeyRange range = KeyRange.of(line);
        if (words.size() > 1 && !line.isOn("range")) {
            Failure.require(
                    invocation.isExact(),
                    "a second argument is the end of a range, not another key; add --range to delete all keys from "
                            + Quoted.quote(words.get(0)) + " up to " + Quoted.quote(words.get(1)));
            invocation
                    .error()
                    .line("Warning: Keys between " + Quoted.quote(words.get(0)) + " and " + Quoted.quote(words.get(1))
                            + " will be deleted. Please interrupt the command within next 2 seconds to cancel. "
                            + "You can provide `--range` flag to avoid the delay.");
            Pause.of(WARNING_DELAY);
        }
        return DeleteRangeRequest.newBuilder()
                .setKey(range.key())
                .setRangeEnd(range.end())
                .setPrevKv(line.isOn("prev-kv"))
                .build();
    }
}

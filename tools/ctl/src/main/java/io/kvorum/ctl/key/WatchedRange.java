package io.kvorum.ctl.key;

import com.google.protobuf.ByteString;
import io.kvorum.api.etcdserverpb.WatchCreateRequest;
import io.kvorum.cli.CommandLine;
import io.kvorum.cli.Failure;
import io.kvorum.cli.text.Ranges;
import io.kvorum.cli.text.Text;
import java.util.ArrayList;
import java.util.List;

/**
 * One watch.
 *
 * @param request creates the watch
 * @param program runs for each event; empty for none
 */
record WatchedRange(WatchCreateRequest request, List<String> program) {
    /** Parses the arguments. The key and the range end may come from environment variables instead (T149, T153–T157). */
    static WatchedRange of(CommandLine line, String keyVariable, String endVariable) {
        List<String> program = line.separated();
        List<String> keys = new ArrayList<>(line.words().subList(0, line.words().size() - program.size()));
        if (line.isSeparated() && program.isEmpty()) {
            throw Failure.badArguments("bad number of arguments (found separator --, but no commands)");
        }
        if (!keyVariable.isEmpty()) {
            if (!keys.isEmpty()) {
                throw Failure.badArguments("bad number of arguments (found conflicting environment key)");
            }
            keys.add(keyVariable);
            if (!endVariable.isEmpty()) {
                keys.add(endVariable);
            }
        }
        if (keys.isEmpty()) {
            throw Failure.badArguments("bad number of arguments");
        }
        return new WatchedRange(request(line, keys), program);
    }

    private static WatchCreateRequest request(CommandLine line, List<String> keys) {
        ByteString key = Text.message(keys.get(0));
        ByteString end = keys.size() == 2 ? Text.message(keys.get(1)) : ByteString.EMPTY;
        if (line.isOn("prefix")) {
            if (keys.size() == 2) {
                throw Failure.badArguments("`range_end` and `--prefix` are mutually exclusive");
            }
            end = key.isEmpty() ? Ranges.NO_END : Ranges.prefixEnd(key);
            key = key.isEmpty() ? Ranges.NO_END : key;
        }
        return WatchCreateRequest.newBuilder()
                .setKey(key)
                .setRangeEnd(end)
                .setStartRevision(line.number("rev"))
                .setPrevKv(line.isOn("prev-kv"))
                .setProgressNotify(line.isOn("progress-notify"))
                .build();
    }
}

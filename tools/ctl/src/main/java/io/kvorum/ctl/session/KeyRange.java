package io.kvorum.ctl.session;

import com.google.protobuf.ByteString;
import io.kvorum.cli.CommandLine;
import io.kvorum.cli.Failure;
import io.kvorum.cli.text.Ranges;
import io.kvorum.cli.text.Text;
import java.util.List;

/**
 * The key range of {@code get} and {@code del}.
 *
 * @param key the first key
 * @param end the exclusive end; empty for a single key
 */
public record KeyRange(ByteString key, ByteString end) {
    /** Rejects {@code --prefix} together with {@code --from-key} (T86). */
    public static void check(CommandLine line) {
        if (line.isOn("prefix") && line.isOn("from-key")) {
            throw Failure.badArguments("`--prefix` and `--from-key` cannot be set at the same time, choose one");
        }
    }

    /** The keys that the arguments name. */
    public static KeyRange of(CommandLine line) {
        List<String> words = line.words();
        ByteString key = Text.message(words.get(0));
        boolean open = line.isOn("from-key") || line.isOn("prefix") && key.isEmpty();
        if (words.size() > 1) {
            if (open || line.isOn("prefix")) {
                throw Failure.badArguments(
                        "too many arguments, only accept one argument when `--prefix` or `--from-key` is set");
            }
            return new KeyRange(key, Text.message(words.get(1)));
        }
        if (open) {
            return new KeyRange(key.isEmpty() ? Ranges.NO_END : key, Ranges.NO_END);
        }
        return new KeyRange(key, line.isOn("prefix") ? Ranges.prefixEnd(key) : ByteString.EMPTY);
    }
}

package io.kvorum.utl.inspect;

import com.google.protobuf.ByteString;
import io.kvorum.cli.CommandLine;
import io.kvorum.cli.Failure;
import io.kvorum.cli.text.Ranges;
import io.kvorum.cli.text.Text;
import java.util.Comparator;

/**
 * The keys selected by {@code --key} or {@code --prefix}.
 *
 * @param from the first key
 * @param end the exclusive end; {@link Ranges#NO_END} for no end
 * @param isGiven whether a filter was specified; if so, items without a key are omitted
 */
public record KeyFilter(ByteString from, ByteString end, boolean isGiven) {
    private static final Comparator<ByteString> ORDER = ByteString.unsignedLexicographicalComparator();

    public static KeyFilter of(CommandLine line) {
        boolean isKey = line.isGiven("key");
        boolean isPrefix = line.isGiven("prefix");
        Failure.require(!(isKey && isPrefix), "--key and --prefix cannot be given together");
        ByteString word = Text.message(line.text(isPrefix ? "prefix" : "key"));
        if (isPrefix) {
            return new KeyFilter(word, Ranges.prefixEnd(word), true);
        }
        return new KeyFilter(word, word.concat(Ranges.NO_END), isKey);
    }

    public boolean contains(ByteString key) {
        return !isGiven || ORDER.compare(key, from) >= 0 && (isOpen(end) || ORDER.compare(key, end) < 0);
    }

    /** Whether a request's key range overlaps the filter. */
    boolean touches(ByteString first, ByteString rangeEnd) {
        if (!isGiven || rangeEnd.isEmpty()) {
            return contains(first);
        }
        return (isOpen(end) || ORDER.compare(first, end) < 0)
                && (isOpen(rangeEnd) || ORDER.compare(rangeEnd, from) > 0);
    }

    private static boolean isOpen(ByteString rangeEnd) {
        return rangeEnd.equals(Ranges.NO_END);
    }
}

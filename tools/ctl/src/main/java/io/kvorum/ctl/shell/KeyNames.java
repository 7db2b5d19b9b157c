package io.kvorum.ctl.shell;

import com.google.protobuf.ByteString;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.RangeResponse;
import io.kvorum.api.mvccpb.KeyValue;
import io.kvorum.cli.text.Ranges;
import io.kvorum.cli.text.Text;
import io.kvorum.ctl.server.Server;
import java.util.ArrayList;
import java.util.List;

/**
 * Completes keys up to the next slash, like a directory listing. It skips the keys below a slash, so that completion is fast even with a
 * million keys. Each request fetches a few keys, and the number of requests and the total time are limited.
 */
final class KeyNames {
    private static final int MAX_REQUESTS = 50;
    private static final int MAX_NAMES = 200;
    private static final int KEYS_PER_REQUEST = 20;
    private static final long TIMEOUT = 500_000_000;

    private final Server server;

    KeyNames(Server server) {
        this.server = server;
    }

    /**
     * Returns the names; those that end with a slash may have keys below them.
     *
     * @throws io.kvorum.ctl.server.ServerFailure if a request fails
     */
    List<String> beginningWith(String typed) {
        ByteString prefix = Text.message(typed);
        ByteString end = Ranges.prefixEnd(prefix);
        ByteString next = prefix.isEmpty() ? Ranges.NO_END : prefix;
        List<String> names = new ArrayList<>();
        long begin = System.nanoTime();
        for (int i = 0; i < MAX_REQUESTS && names.size() < MAX_NAMES && !next.isEmpty(); i++) {
            long left = TIMEOUT - (System.nanoTime() - begin);
            if (left <= 0) {
                break;
            }
            RangeResponse response = server.call(
                    "etcdserverpb.KV/Range",
                    RangeRequest.newBuilder()
                            .setKey(next)
                            .setRangeEnd(end)
                            .setKeysOnly(true)
                            .setSerializable(true)
                            .setLimit(KEYS_PER_REQUEST)
                            .build(),
                    RangeResponse.parser(),
                    left);
            next = add(names, response, typed.length());
        }
        return names;
    }

    /** Adds the names in a response, up to the first with a slash. Returns the key to continue from, or empty at the end. */
    private static ByteString add(List<String> names, RangeResponse response, int typed) {
        for (KeyValue row : response.getKvsList()) {
            String key = Text.of(row.getKey().toByteArray());
            int slash = key.indexOf('/', typed);
            boolean isFolder = slash >= 0 && slash < key.length() - 1;
            String name = isFolder ? key.substring(0, slash + 1) : key;
            if (name.chars().noneMatch(character -> character < ' ' || character == 0x7f)
                    && (names.isEmpty() || !names.get(names.size() - 1).equals(name))) {
                names.add(name);
            }
            if (isFolder) {
                return Ranges.prefixEnd(Text.message(name));
            }
        }
        int number = response.getKvsCount();
        return response.getMore() ? response.getKvs(number - 1).getKey().concat(Ranges.NO_END) : ByteString.EMPTY;
    }
}

package io.kvorum.ctl.shell;

import com.google.protobuf.ByteString;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.RangeResponse;
import io.kvorum.api.mvccpb.KeyValue;
import io.kvorum.ctl.server.Server;
import io.kvorum.ctl.text.Ranges;
import io.kvorum.ctl.text.Text;
import java.util.ArrayList;
import java.util.List;

/**
 * The keys that begin as typed, up to the next slash, as a file manager shows one folder. It jumps over what is below a slash, so that a
 * cluster with a million keys answers at once: a few keys for each request, and an end of requests and of time.
 */
final class KeyNames {
    private static final int MOST_REQUESTS = 50;
    private static final int MOST_NAMES = 200;
    private static final int KEYS_OF_A_REQUEST = 20;
    private static final long PATIENCE = 500_000_000;

    private final Server server;

    KeyNames(Server server) {
        this.server = server;
    }

    /**
     * The names; those that end with a slash have keys below them.
     *
     * @throws io.kvorum.ctl.server.ServerFailure if no server tells
     */
    List<String> beginningWith(String typed) {
        ByteString prefix = Text.message(typed);
        ByteString end = Ranges.prefixEnd(prefix);
        ByteString next = prefix.isEmpty() ? Ranges.NO_END : prefix;
        List<String> names = new ArrayList<>();
        long begin = System.nanoTime();
        for (int i = 0; i < MOST_REQUESTS && names.size() < MOST_NAMES && !next.isEmpty(); i++) {
            long left = PATIENCE - (System.nanoTime() - begin);
            if (left <= 0) {
                break;
            }
            RangeResponse answer = server.call(
                    "etcdserverpb.KV/Range",
                    RangeRequest.newBuilder()
                            .setKey(next)
                            .setRangeEnd(end)
                            .setKeysOnly(true)
                            .setSerializable(true)
                            .setLimit(KEYS_OF_A_REQUEST)
                            .build(),
                    RangeResponse.parser(),
                    left);
            next = add(names, answer, typed.length());
        }
        return names;
    }

    /** Takes the names of an answer up to the first one with a slash; where to go on, or empty at the end. */
    private static ByteString add(List<String> names, RangeResponse answer, int typed) {
        for (KeyValue row : answer.getKvsList()) {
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
        int number = answer.getKvsCount();
        return answer.getMore() ? answer.getKvs(number - 1).getKey().concat(Ranges.NO_END) : ByteString.EMPTY;
    }
}

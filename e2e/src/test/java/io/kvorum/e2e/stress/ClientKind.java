package io.kvorum.e2e.stress;

import static io.kvorum.e2e.stress.Conditions.MIB;

import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** The clients that a seed may draw. It leaves most kinds out, so that the others can reach an extreme. */
enum ClientKind {
    WRITER(64),
    READER(16),
    COMPARER(64),
    FAST_WATCHER(4),
    SLOW_WATCHER(100),
    DELETER(1),
    LEASE_HOLDER(16),
    LOCKER(16),
    CANDIDATE(16),
    DOWNLOADER(2),
    COMPACTOR(1);

    private final int most;

    ClientKind(int most) {
        this.most = most;
    }

    /** Returns the step of a new client. */
    Consumer<Client> step() {
        return switch (this) {
            case WRITER -> LoadClients::write;
            case READER -> LoadClients::read;
            case COMPARER -> LoadClients::compare;
            case FAST_WATCHER, SLOW_WATCHER -> new Watcher(this == SLOW_WATCHER);
            case DELETER -> LoadClients::delete;
            case LEASE_HOLDER -> LoadClients::holdLease;
            case LOCKER, CANDIDATE -> new Contender(this);
            case DOWNLOADER -> LoadClients::download;
            case COMPACTOR -> LoadClients::compact;
        };
    }

    static Map<ClientKind, Integer> draw(Draw draw, Limit limit, Data data) {
        Map<ClientKind, Integer> clients = new EnumMap<>(ClientKind.class);
        for (ClientKind kind : values()) {
            // Old data matters most where space is short.
            boolean concernsHistory = kind == SLOW_WATCHER || kind == COMPACTOR;
            if (kind == WRITER || draw.percent(concernsHistory && limit.isSpace() ? 60 : 15)) {
                clients.put(kind, Math.min(kind.most, draw.oneOf(1, 2, 8, kind.most, limit.isSpace() ? kind.most : 2)));
            }
        }
        if (limit == Limit.CLIENT_MEMORY) {
            ClientKind absent = draw.oneOf(READER, COMPARER, SLOW_WATCHER);
            EnumSet.of(READER, COMPARER, SLOW_WATCHER).forEach(kind -> clients.put(kind, kind.most));
            clients.remove(absent);
        } else if (limit == Limit.TIMEOUTS) {
            clients.put(draw.oneOf(LOCKER, CANDIDATE), draw.oneOf(3, 8, 16));
        } else if (limit == Limit.AGE) {
            // The live data must stay the same, and the writers need the machine.
            clients.keySet().removeAll(List.of(DELETER, COMPACTOR));
            clients.replaceAll((kind, count) -> kind == WRITER ? 8 : 1);
        }
        // The clients' buffers must fit into the test's own heap.
        clients.replaceAll((kind, count) -> Math.min(count, 200 * MIB / (1 + data.valueBytes())));
        return clients;
    }

    boolean deletes() {
        return this == DELETER || this == LEASE_HOLDER || this == LOCKER || this == CANDIDATE;
    }
}

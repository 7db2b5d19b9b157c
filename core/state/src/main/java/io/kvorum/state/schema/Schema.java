package io.kvorum.state.schema;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.Keyspace;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** All kinds of rows that one member knows. Immutable, for any thread. */
public final class Schema {
    private final Map<Keyspace, List<RowKind>> kinds = new LinkedHashMap<>();
    private final Map<Integer, RowKind> byNumber = new HashMap<>();

    /**
     * @param keyspaces in the order in which their rows go into snapshots
     * @param rows all kinds of rows there
     * @throws IllegalArgumentException if two kinds cannot be told apart, or a keyspace has none
     */
    public Schema(List<Keyspace> keyspaces, List<RowKind> rows) {
        keyspaces.forEach(keyspace -> kinds.put(keyspace, new ArrayList<>()));
        for (RowKind kind : rows) {
            RowKind other = byNumber.putIfAbsent(kind.number(), kind);
            if (other != null) {
                throw new IllegalArgumentException(
                        "two row kinds have the number " + kind.number() + ": " + other + ", " + kind);
            }
            List<RowKind> neighbours = kinds.get(kind.keyspace());
            for (RowKind neighbour : neighbours) {
                if (neighbour.hasKey(kind.prefix()) || kind.hasKey(neighbour.prefix())) {
                    throw new IllegalArgumentException("the keys of two row kinds overlap: " + neighbour + ", " + kind);
                }
            }
            neighbours.add(kind);
        }
        kinds.forEach((keyspace, there) -> {
            if (there.isEmpty()) {
                throw new IllegalArgumentException("no row kind is declared for keyspace " + keyspace.name());
            }
        });
    }

    public List<Keyspace> keyspaces() {
        return List.copyOf(kinds.keySet());
    }

    /** The kind of a row; fails if there is none, which no member can have written. */
    public RowKind kindOf(Keyspace keyspace, Bytes key) {
        for (RowKind kind : kinds.get(keyspace)) {
            if (kind.hasKey(key)) {
                return kind;
            }
        }
        throw new IllegalStateException("row " + key + " of keyspace " + keyspace.name() + " is of an unknown kind");
    }

    /** The kind of this number; empty if this release does not know it. */
    public Optional<RowKind> numbered(int number) {
        return Optional.ofNullable(byNumber.get(number));
    }
}

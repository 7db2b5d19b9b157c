package io.kvorum.storage.mapdb.value;

import io.kvorum.spi.ComponentException;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.mapdb.BTreeMap;
import org.mapdb.DB;
import org.mapdb.Serializer;

/**
 * The list of value files, in a tree beside the rows so that both are committed together. A store that has this tree is of format 2;
 * one that does not is of format 1. One thread at a time.
 */
public final class ValueCatalog {
    /**
     * The name of the tree, which is part of the format. Releases that know only format 1 parse every name as a
     * keyspace. They reject this name before they read a row, and show it to the operator.
     */
    public static final String NAME =
            "[this store is not damaged and the member need not be replaced: it has value files"
                    + " (MapDB storage format 2) and needs a later release of Kvorum. To roll back, see 'Value files' in docs/data.md"
                    + " of that release]-1-1-SMALL";

    /** The names under which MapDB records the serializers of this tree. It does not record those of the other trees. */
    public static final Set<String> SERIALIZERS =
            Set.of("org.mapdb.Serializer#INTEGER", "org.mapdb.Serializer#LONG_ARRAY");

    private static final long FORMAT = 2;

    /** The key of the format number and the identity. All other keys are file numbers. */
    private static final int HEADER = 0;

    private final DB database;
    private @Nullable BTreeMap<Integer, long[]> tree;

    /**
     * Ties a set of value files to its store.
     *
     * @param directory the number in the name of the directory
     * @param marker the random prefix of every {@link ValueReference}
     */
    public record Identity(long directory, long marker) {}

    public ValueCatalog(DB database) {
        this.database = database;
        this.tree = database.exists(NAME) ? maker().open() : null;
    }

    private DB.TreeMapMaker<Integer, long[]> maker() {
        return database.treeMap(NAME, Serializer.INTEGER, Serializer.LONG_ARRAY);
    }

    /** Empty for a store of format 1. */
    public Optional<Identity> identity() {
        if (tree == null) {
            return Optional.empty();
        }
        long[] header = Objects.requireNonNull(tree.get(HEADER));
        if (header[0] != FORMAT) {
            throw new ComponentException("the MapDB storage has format " + header[0]
                    + ", but this release supports formats up to " + FORMAT + "; start the release that wrote it");
        }
        return Optional.of(new Identity(header[1], header[2]));
    }

    List<ValueFile> files() {
        return tree == null
                ? List.of()
                : tree.tailMap(HEADER, false).entrySet().stream()
                        .map(row ->
                                new ValueFile(row.getKey(), row.getValue()[0], row.getValue()[1], row.getValue()[2]))
                        .toList();
    }

    /** Adds or updates files. The first one changes the store to format 2. */
    void put(Identity identity, Collection<ValueFile> files) {
        for (ValueFile file : files) {
            if (tree == null) {
                tree = maker().create();
                replaceIdentity(identity);
            }
            tree.put(file.number(), new long[] {file.bytes(), file.liveBytes(), file.liveValueBytes()});
        }
    }

    /** Ties the store to other value files. Does nothing in a store of format 1. */
    public void replaceIdentity(Identity identity) {
        if (tree != null) {
            tree.put(HEADER, new long[] {FORMAT, identity.directory(), identity.marker()});
        }
    }

    void remove(ValueFile file) {
        if (tree != null) {
            tree.remove(file.number());
        }
    }
}

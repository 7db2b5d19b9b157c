package io.kvorum.client.keys;

import io.kvorum.api.mvccpb.KeyValue;
import org.jspecify.annotations.Nullable;

/**
 * One version of a key. Immutable. The key and the value are decoded on each access. Entries are equal if their stored bytes and metadata are.
 *
 * @param <K> the type of the key
 * @param <V> the type of the value
 */
public final class Entry<K, V> {
    private final KeyValue stored;
    private final Codec<K> keys;
    private final Codec<V> values;

    Entry(KeyValue stored, Codec<K> keys, Codec<V> values) {
        this.stored = stored;
        this.keys = keys;
        this.values = values;
    }

    /** The key. */
    public K key() {
        return keys.decode(stored.getKey().toByteArray());
    }

    /** The value. If it does not decode, this throws the codec's exception, with a suppressed one that names the key and revision. */
    public V value() {
        try {
            return values.decode(stored.getValue().toByteArray());
        } catch (RuntimeException undecodable) {
            undecodable.addSuppressed(new IllegalArgumentException("the value of " + this + " cannot be decoded"));
            throw undecodable;
        }
    }

    /** The revision that created the key. */
    public long createRevision() {
        return stored.getCreateRevision();
    }

    /** The revision that wrote this version. */
    public long modRevision() {
        return stored.getModRevision();
    }

    /** The number of writes since the key was created, starting at 1. */
    public long version() {
        return stored.getVersion();
    }

    /** The ID of the key's lease, or 0. */
    public long lease() {
        return stored.getLease();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Entry<?, ?> entry && stored.equals(entry.stored);
    }

    @Override
    public int hashCode() {
        return stored.hashCode();
    }

    /** Omits the value, which may be a secret. */
    @Override
    public String toString() {
        return stored.getKey().toStringUtf8() + "@" + modRevision();
    }
}

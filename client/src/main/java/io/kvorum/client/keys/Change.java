package io.kvorum.client.keys;

import java.util.Optional;

/**
 * A put or a deletion of one key.
 *
 * @param entry the new version, or empty if the key was deleted
 * @param revision the revision of the change
 */
public record Change<K, V>(K key, Optional<Entry<K, V>> entry, long revision) {
    /** The new value, or empty if the key was deleted. Throws as {@link Entry#value} does if the value does not decode. */
    public Optional<V> value() {
        return entry.map(Entry::value);
    }
}

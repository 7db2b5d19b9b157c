package io.kvorum.spi.export;

import io.kvorum.spi.Bytes;

/**
 * A put or a deletion of one key, with the fields of etcd's {@code KeyValue}.
 *
 * @param value empty for a deletion
 * @param revision the revision of this change
 * @param createRevision the revision at which the key was created; 0 for a deletion
 * @param version the number of puts since the key was created; 0 for a deletion
 * @param lease the ID of the key's lease; 0 for none
 */
public record KeyChange(Bytes key, Bytes value, long revision, long createRevision, long version, long lease) {
    /** Whether the key was deleted, by a request or because its lease expired. */
    public boolean isDeletion() {
        return version == 0;
    }
}

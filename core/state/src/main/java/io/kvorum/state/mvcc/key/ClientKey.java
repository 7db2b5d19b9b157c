package io.kvorum.state.mvcc.key;

import com.google.protobuf.ByteString;

/**
 * A key as it stands in a hash table. Clients choose their keys, and could choose many of one hash: a table whose keys can be
 * compared stays fast all the same. Immutable.
 */
public record ClientKey(ByteString bytes) implements Comparable<ClientKey> {
    @Override
    public int compareTo(ClientKey other) {
        return ByteString.unsignedLexicographicalComparator().compare(bytes, other.bytes);
    }
}

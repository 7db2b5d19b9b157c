package io.kvorum.spi.export;

import io.kvorum.spi.Experimental;
import java.util.AbstractList;

/**
 * The changes of an entry that are too many to hold in memory. The server implements this list, and reads it from the history while an
 * exporter iterates over it. If the history was compacted first, {@link #get} throws an unchecked exception, and the exporter's next
 * session starts with a snapshot. Experimental until a third-party exporter uses it.
 */
@Experimental
public abstract class StoredKeyChanges extends AbstractList<KeyChange> {
    protected StoredKeyChanges() {}
}

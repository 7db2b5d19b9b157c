package io.kvorum.state.deferred;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.RowCursor;
import java.util.Iterator;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Merges the rows of an {@link Overlay} into a scan of the backend. */
final class MergingCursor implements RowCursor {
    private final Iterator<Map.Entry<Bytes, Overlay.Row>> overlay;
    private final RowCursor stored;
    private final int direction;
    private int remaining;
    private Map.@Nullable Entry<Bytes, Overlay.Row> nextOverlaid;
    private boolean hasStored = true;
    private boolean storedConsumed = true;
    private Bytes key = Bytes.EMPTY;

    /** Null while the current row is the backend's, whose value is read only on request. */
    private @Nullable Bytes overlaidValue;

    MergingCursor(Iterator<Map.Entry<Bytes, Overlay.Row>> overlay, RowCursor stored, boolean descending, int limit) {
        this.overlay = overlay;
        this.stored = stored;
        this.direction = descending ? -1 : 1;
        this.remaining = limit;
        this.nextOverlaid = overlay.hasNext() ? overlay.next() : null;
    }

    @Override
    public boolean next() {
        while (remaining > 0) {
            if (storedConsumed) {
                hasStored = hasStored && stored.next();
                storedConsumed = false;
            }
            Map.Entry<Bytes, Overlay.Row> overlaid = nextOverlaid;
            if (overlaid == null && !hasStored) {
                return false;
            }
            if (overlaid == null
                    || hasStored && direction * Integer.signum(stored.key().compareTo(overlaid.getKey())) < 0) {
                storedConsumed = true;
                return moveTo(stored.key(), null);
            }
            storedConsumed = hasStored && stored.key().equals(overlaid.getKey());
            nextOverlaid = overlay.hasNext() ? overlay.next() : null;
            if (overlaid.getValue().value() != null) {
                return moveTo(overlaid.getKey(), overlaid.getValue().value());
            }
        }
        return false;
    }

    private boolean moveTo(Bytes rowKey, @Nullable Bytes value) {
        key = rowKey;
        overlaidValue = value;
        remaining--;
        return true;
    }

    @Override
    public Bytes key() {
        return key;
    }

    @Override
    public Bytes value() {
        return overlaidValue == null ? stored.value() : overlaidValue;
    }

    @Override
    public void close() {
        stored.close();
    }
}

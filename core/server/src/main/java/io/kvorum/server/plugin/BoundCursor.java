package io.kvorum.server.plugin;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.RowCursor;

/** A plug-in's cursor with its context class loader. A range calls it three times for each row, which is too often for a proxy. */
record BoundCursor(RowCursor cursor, ClassLoader plugin) implements RowCursor {
    @Override
    public boolean next() {
        return ContextLoaders.call(plugin, cursor::next);
    }

    @Override
    public Bytes key() {
        return ContextLoaders.call(plugin, cursor::key);
    }

    @Override
    public Bytes value() {
        return ContextLoaders.call(plugin, cursor::value);
    }

    @Override
    public void close() {
        ContextLoaders.run(plugin, cursor::close);
    }
}

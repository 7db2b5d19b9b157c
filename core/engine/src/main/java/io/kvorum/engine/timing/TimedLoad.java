package io.kvorum.engine.timing;

import io.kvorum.spi.storage.LoadedRows;

/** Measures the installation of loaded rows. */
record TimedLoad(LoadedRows loaded, StorageMeters meters) implements LoadedRows {
    @Override
    public void install() {
        meters.install.run(loaded::install);
    }

    @Override
    public void close() {
        loaded.close();
    }
}

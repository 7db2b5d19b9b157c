package io.kvorum.state.schema;

import io.kvorum.spi.storage.StorageImage;
import io.kvorum.spi.storage.StorageImages;

/** The images of a backend, for a storage decorator that takes part only in loading them. */
public abstract class ImagesDecorator implements StorageImages {
    private final StorageImages decorated;

    protected ImagesDecorator(StorageImages decorated) {
        this.decorated = decorated;
    }

    @Override
    public final String format() {
        return decorated.format();
    }

    @Override
    public final StorageImage open() {
        return decorated.open();
    }
}

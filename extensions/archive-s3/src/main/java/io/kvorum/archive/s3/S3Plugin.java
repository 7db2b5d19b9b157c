package io.kvorum.archive.s3;

import io.kvorum.spi.KvorumPlugin;
import io.kvorum.spi.SpiVersion;

/** Identifies this jar to the server. The archive looks up {@link S3StoreProvider} as a service. */
public final class S3Plugin implements KvorumPlugin {
    /** Called by the service loader. */
    public S3Plugin() {}

    @Override
    public String name() {
        return "archive-s3";
    }

    @Override
    public int spiVersion() {
        return SpiVersion.CURRENT;
    }
}

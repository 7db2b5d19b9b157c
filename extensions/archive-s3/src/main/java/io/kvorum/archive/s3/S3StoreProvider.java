package io.kvorum.archive.s3;

import io.kvorum.archive.store.ObjectStore;
import io.kvorum.archive.store.ObjectStoreProvider;
import java.net.URI;

/** Opens {@code s3://bucket/prefix} with credentials from the AWS SDK's default sources. */
public final class S3StoreProvider implements ObjectStoreProvider {
    private static final int PAGE_OBJECTS = 1000;

    /** Called by the service loader. */
    public S3StoreProvider() {}

    @Override
    public String scheme() {
        return "s3";
    }

    @Override
    public ObjectStore open(URI url) {
        S3Location location = S3Location.parse(url);
        return new S3Store(new Bucket(location, new CredentialChain()), PAGE_OBJECTS);
    }
}

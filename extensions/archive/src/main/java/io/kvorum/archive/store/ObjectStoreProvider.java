package io.kvorum.archive.store;

import java.net.URI;

/** Opens the stores of one URL scheme. Found by {@link java.util.ServiceLoader}, on the class path or in the plug-in directory. */
public interface ObjectStoreProvider {
    /** The scheme in lower case, for example {@code s3}. */
    String scheme();

    /**
     * Opens a store without contacting it, so that an outage does not prevent a member from starting.
     *
     * @param url has no user information; options are in its query, credentials come from the environment or from files
     * @throws IllegalArgumentException if the URL is invalid; the message says what is expected
     */
    ObjectStore open(URI url);
}

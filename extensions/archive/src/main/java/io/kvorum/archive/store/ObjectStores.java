package io.kvorum.archive.store;

import io.kvorum.spi.ComponentException;
import io.kvorum.spi.ServiceLookup;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.function.Supplier;

/** Finds the store for a URL. */
public final class ObjectStores {
    private static final String EXAMPLE = "file:///backup/kvorum";

    private ObjectStores() {}

    /** Opens a directory, or a store whose provider is on the class path. */
    public static ObjectStore open(String location) {
        return open(location, ServiceLookup::ofClassPath);
    }

    /**
     * Opens a store without contacting it.
     *
     * @param location a URL, or the path of a directory
     * @param plugins not called for a directory, so that a broken plug-in cannot prevent reading it
     * @throws ComponentException if the URL is invalid, or no provider supports its scheme
     */
    public static ObjectStore open(String location, Supplier<ServiceLookup> plugins) {
        if (!isUrl(location)) {
            return new DirectoryStore(Path.of(location));
        }
        URI url = parse(location);
        try {
            return url.getScheme().equalsIgnoreCase("file")
                    ? DirectoryStore.of(url)
                    : provider(url.getScheme(), plugins.get()).open(url);
        } catch (IllegalArgumentException invalid) {
            throw new ComponentException("invalid archive URL: " + invalid.getMessage(), invalid);
        }
    }

    /** The same text for different spellings of a valid location. The options in a URL's query are left out. */
    public static String canonical(String location) {
        if (!isUrl(location)) {
            return Path.of(location).toAbsolutePath().normalize().toString();
        }
        URI url = parse(location);
        String scheme = url.getScheme().toLowerCase(Locale.ROOT);
        return scheme.equals("file")
                ? canonical(DirectoryStore.path(url).toString())
                : scheme + "://" + url.getAuthority() + url.getPath().replaceFirst("/+$", "");
    }

    /** Whether a location is a URL, as opposed to a path. A single letter before the colon is a Windows drive. */
    public static boolean isUrl(String location) {
        return location.matches("(?s)[A-Za-z][A-Za-z0-9+.-]+:/.*");
    }

    // The messages omit the URL, which may contain a password.
    private static URI parse(String location) {
        URI url;
        try {
            url = new URI(location);
        } catch (URISyntaxException invalid) {
            throw new ComponentException("invalid archive URL: " + invalid.getReason() + "; an example is " + EXAMPLE);
        }
        if (url.getRawAuthority() != null && url.getRawAuthority().matches(".*[@:].*")) {
            throw new ComponentException("an archive URL must not contain credentials or a port; the store reads"
                    + " credentials from its environment");
        }
        return url;
    }

    private static ObjectStoreProvider provider(String scheme, ServiceLookup plugins) {
        return plugins.find(ObjectStoreProvider.class).stream()
                .filter(provider -> provider.scheme().equalsIgnoreCase(scheme))
                .findFirst()
                .orElseThrow(() -> new ComponentException("no installed plug-in supports archive URLs that start with "
                        + scheme + "://; copy one to the plug-in directory, or use a directory such as " + EXAMPLE));
    }
}

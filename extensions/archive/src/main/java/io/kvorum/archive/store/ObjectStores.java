package io.kvorum.archive.store;

import io.kvorum.spi.ComponentException;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;

/** Finds the store for a URL. */
public final class ObjectStores {
    private static final String EXAMPLE = "file:///backup/kvorum";

    private ObjectStores() {}

    /**
     * Opens a store without contacting it.
     *
     * @param location a URL, or the path of a directory
     * @param plugins the plug-in directory, if it is not that of the installation
     * @throws ComponentException if the URL is invalid, or no provider supports its scheme
     */
    public static ObjectStore open(String location, Optional<Path> plugins) {
        if (!isUrl(location)) {
            return new DirectoryStore(Path.of(location));
        }
        URI url = parse(location);
        try {
            return url.getScheme().equalsIgnoreCase("file")
                    ? DirectoryStore.of(url)
                    : provider(url.getScheme(), plugins).open(url);
        } catch (IllegalArgumentException invalid) {
            throw new ComponentException("invalid archive URL: " + invalid.getMessage(), invalid);
        }
    }

    /** Whether a location is a URL, as opposed to a path. */
    public static boolean isUrl(String location) {
        return location.matches("(?s)[A-Za-z][A-Za-z0-9+.-]*:/.*");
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

    private static ObjectStoreProvider provider(String scheme, Optional<Path> plugins) {
        ClassLoader own = ObjectStores.class.getClassLoader();
        List<ClassLoader> loaders = new ArrayList<>(List.of(own));
        try {
            loaders.addAll(StoreClassLoader.ofPlugins(plugins, own));
        } catch (IOException unreadable) {
            throw new ComponentException("cannot read the plug-in directory: " + unreadable, unreadable);
        }
        return loaders.stream()
                .flatMap(loader -> ServiceLoader.load(ObjectStoreProvider.class, loader).stream())
                .map(ServiceLoader.Provider::get)
                .filter(provider -> provider.scheme().equalsIgnoreCase(scheme))
                .findFirst()
                .orElseThrow(() -> new ComponentException("no installed plug-in supports archive URLs that start with "
                        + scheme + "://; copy one to the plug-in directory, or use a directory such as " + EXAMPLE));
    }
}

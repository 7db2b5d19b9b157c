package io.kvorum.tls;

import java.nio.file.Path;

/**
 * A file, and how its user names it.
 *
 * @param setting where the file was named, such as {@code --cert-file}; for messages
 */
public record NamedFile(String setting, Path path) {
    @Override
    public String toString() {
        return setting + "=" + path;
    }
}

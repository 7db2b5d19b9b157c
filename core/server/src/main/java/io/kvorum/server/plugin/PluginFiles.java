package io.kvorum.server.plugin;

import io.kvorum.spi.ComponentException;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * One entry of the plug-in directory.
 *
 * @param path a jar, or a subfolder with a plug-in and its libraries
 */
record PluginFiles(Path path, List<Path> jars) {
    /** Created by file systems, file servers and archivers. Kubernetes, macOS and editors begin their names with a dot. */
    private static final Set<String> IGNORED = Set.of(
            "lost+found",
            "__MACOSX",
            "$RECYCLE.BIN",
            "System Volume Information",
            "@eaDir",
            "#recycle",
            "#snapshot",
            "~snapshot");

    /** @throws ComponentException if the directory or one of its subfolders cannot be listed */
    static List<PluginFiles> in(Path directory) {
        if (Files.notExists(directory)) {
            throw new ComponentException("the plug-in directory " + directory + " (--plugin-dir) does not exist");
        }
        return list(directory).stream()
                .map(entry -> new PluginFiles(entry, jarsAt(entry)))
                .filter(plugin -> !plugin.jars().isEmpty())
                .toList();
    }

    /** The file itself if it is a jar, or the jars in it if it is a directory. */
    static List<Path> jarsAt(Path path) {
        return (Files.isDirectory(path) ? list(path) : List.of(path))
                .stream().filter(PluginFiles::isJar).toList();
    }

    private static boolean isJar(Path file) {
        if (!file.toString().endsWith(".jar") || Files.isDirectory(file)) {
            return false;
        }
        if (Files.notExists(file)) {
            LoggerFactory.getLogger(PluginFiles.class).warn("ignoring {}, a link to a file that does not exist", file);
            return false;
        }
        return true;
    }

    private static List<Path> list(Path directory) {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.filter(entry -> !isIgnored(entry.getFileName().toString()))
                    .sorted()
                    .toList();
        } catch (IOException unreadable) {
            throw new ComponentException(
                    "the plug-in directory " + directory + " cannot be read: " + unreadable, unreadable);
        }
    }

    private static boolean isIgnored(String name) {
        return name.startsWith(".") || IGNORED.contains(name);
    }

    URL[] urls() {
        return jars.stream().map(PluginFiles::toUrl).toArray(URL[]::new);
    }

    private static URL toUrl(Path jar) {
        try {
            return jar.toUri().toURL();
        } catch (MalformedURLException impossible) {
            throw new IllegalStateException("cannot convert a file path to a URL", impossible);
        }
    }
}

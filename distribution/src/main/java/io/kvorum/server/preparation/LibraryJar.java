package io.kvorum.server.preparation;

import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The server's jar and all that its manifest names, as one. Whoever asks a class path for services opens every jar of it, and
 * the JVM reads the whole manifest of each jar that it takes a class from; some list thousands of files. Classes lose
 * their {@link LocalNames} on the way.
 */
public final class LibraryJar {
    private static final String SERVICES = "META-INF/services/";

    /** What belongs to one jar: lists of its files, signatures of these, and the description as a module. */
    private static final Pattern LEFT_OUT =
            Pattern.compile("META-INF/(MANIFEST\\.MF|INDEX\\.LIST|[^/]+\\.(SF|RSA|DSA|EC))|(.*/)?module-info\\.class");

    /** A custom build does not inherit that library. */
    private final boolean hasAsm = LibraryJar.class.getResource("/org/objectweb/asm/ClassReader.class") != null;

    private final Set<String> written = new HashSet<>();
    private final Map<String, ByteArrayOutputStream> services = new LinkedHashMap<>();

    private LibraryJar() {}

    /**
     * Writes the jar.
     *
     * @param server a jar whose manifest names others beside it; of files that several have, the first one's is taken
     */
    public static void write(Path server, Path merged) throws IOException {
        new LibraryJar().merge(server, merged);
    }

    private void merge(Path server, Path merged) throws IOException {
        Manifest manifest;
        try (JarFile jar = new JarFile(server.toFile())) {
            manifest = new Manifest(jar.getManifest());
        }
        Attributes attributes = manifest.getMainAttributes();
        List<Path> others = Stream.ofNullable(attributes.remove(Attributes.Name.CLASS_PATH))
                .flatMap(names -> Arrays.stream(names.toString().split(" +")))
                .map(server::resolveSibling)
                .filter(Files::exists)
                .toList();
        attributes.put(Attributes.Name.MULTI_RELEASE, "true");
        try (JarOutputStream out =
                new JarOutputStream(new BufferedOutputStream(Files.newOutputStream(merged)), manifest)) {
            copy(server, out);
            for (Path other : others) {
                copy(other, out);
            }
            for (Map.Entry<String, ByteArrayOutputStream> service : services.entrySet()) {
                out.putNextEntry(new JarEntry(service.getKey()));
                service.getValue().writeTo(out);
            }
        }
    }

    private void copy(Path from, JarOutputStream out) throws IOException {
        try (JarFile jar = new JarFile(from.toFile())) {
            for (JarEntry entry : (Iterable<JarEntry>) jar.stream()::iterator) {
                String name = entry.getName();
                boolean wanted = !entry.isDirectory()
                        && !LEFT_OUT.matcher(name).matches()
                        && (jar.isMultiRelease() || !name.startsWith("META-INF/versions/"));
                if (!wanted) {
                    continue;
                }
                try (InputStream content = jar.getInputStream(entry)) {
                    if (name.startsWith(SERVICES)) {
                        ByteArrayOutputStream names =
                                services.computeIfAbsent(name, first -> new ByteArrayOutputStream());
                        content.transferTo(names);
                        names.write('\n');
                    } else if (written.add(name)) {
                        out.putNextEntry(new JarEntry(name));
                        byte[] file = content.readAllBytes();
                        out.write(hasAsm && name.endsWith(".class") ? LocalNames.removeFrom(file) : file);
                    }
                }
            }
        }
    }
}

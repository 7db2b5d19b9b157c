package io.kvorum.e2e.examples.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.spi.KvorumPlugin;
import io.kvorum.spi.consensus.ConsensusFactory;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.tools.ToolProvider;

/**
 * A plug-in with a bug, which is compiled from its source when a test needs it.
 *
 * @param plugin the plug-in's class; all classes below its package are loaded again
 * @param edits by source file, pairs of a text that occurs once in it, and its replacement
 */
record Mutant(String name, Class<? extends KvorumPlugin> plugin, Map<Path, List<String>> edits) {
    /** The same with the edits of another. */
    Mutant and(Mutant other) {
        Map<Path, List<String>> all = new HashMap<>(edits);
        all.putAll(other.edits);
        return new Mutant(name, plugin, all);
    }

    ConsensusFactory compile(Path folder) throws IOException, ReflectiveOperationException {
        Object loaded =
                load(folder).loadClass(plugin.getName()).getConstructor().newInstance();
        return ((KvorumPlugin) loaded).consensusFactories().get(0);
    }

    /** Compiles the changed files into {@code folder}, and returns a loader for the plug-in's package. */
    ClassLoader load(Path folder) throws IOException {
        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-implicit:none", "-d", folder.toString()));
        for (Map.Entry<Path, List<String>> file : edits.entrySet()) {
            String source = Files.readString(file.getKey());
            for (int i = 0; i < file.getValue().size(); i += 2) {
                assertThat(source)
                        .as("%s", file.getKey())
                        .containsOnlyOnce(file.getValue().get(i));
                source = source.replace(file.getValue().get(i), file.getValue().get(i + 1));
            }
            arguments.add(Files.writeString(folder.resolve(file.getKey().getFileName()), source)
                    .toString());
        }
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)))
                .as("the compiler's exit status")
                .isZero();
        return new Loader(plugin.getPackageName(), folder);
    }

    @Override
    public String toString() {
        return plugin.getSimpleName() + ": " + name;
    }

    /** Defines the plug-in's classes itself, so that the changed ones share their packages with the rest. */
    private static final class Loader extends ClassLoader {
        private final String root;
        private final Path changed;

        Loader(String root, Path changed) {
            super(Mutant.class.getClassLoader());
            this.root = root + ".";
            this.changed = changed;
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (!name.startsWith(root)) {
                return super.loadClass(name, resolve);
            }
            Class<?> loaded = findLoadedClass(name);
            return loaded == null ? define(name) : loaded;
        }

        private Class<?> define(String name) throws ClassNotFoundException {
            String resource = name.replace('.', '/') + ".class";
            Path own = changed.resolve(resource);
            try (InputStream in = Files.exists(own) ? Files.newInputStream(own) : getResourceAsStream(resource)) {
                if (in == null) {
                    throw new ClassNotFoundException(name);
                }
                byte[] bytes = in.readAllBytes();
                return defineClass(name, bytes, 0, bytes.length);
            } catch (IOException unreadable) {
                throw new UncheckedIOException(unreadable);
            }
        }
    }
}

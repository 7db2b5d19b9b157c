package io.kvorum.promises;

import io.kvorum.api.Kv;
import io.kvorum.api.NodeHealth;
import io.kvorum.api.rpc.EtcdRpcs;
import io.kvorum.e2e.fixtures.Http;
import io.kvorum.promises.surface.ClassesOfModule;
import io.kvorum.server.Kvorum;
import io.kvorum.tck.sim.RecordedMetrics;
import io.kvorum.transport.http.HttpTransportPlugin;
import io.kvorum.transport.http.page.HealthChecks;
import io.kvorum.transport.http.page.OneKeyRead;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javassist.bytecode.ClassFile;
import javassist.bytecode.ConstPool;

/**
 * Paths that a server answers over HTTP. Which it knows, it is asked; which there may be, its classes say.
 *
 * @param server as {@link #startServer()} gives it
 */
record RouteNames(Kvorum server) implements Names {
    private static final Pattern PATH = Pattern.compile("/[a-z0-9][a-z0-9/._-]*");
    private static final int NOT_FOUND = 404;

    /** One that answers all of them. */
    static Kvorum startServer() {
        return Kvorum.embedded().inMemory().port(0).setting("enable-v2", "true").start();
    }

    @Override
    public SortedSet<String> present() {
        Set<String> paths = new ClassesOfModule(HttpTransportPlugin.class)
                .all(type -> true).stream()
                        .flatMap(RouteNames::texts)
                        .filter(text -> PATH.matcher(text).matches())
                        .collect(Collectors.toSet());
        paths.addAll(checks());
        Stream<String> calls = paths.stream()
                .filter(path -> path.endsWith("/"))
                .flatMap(prefix -> EtcdRpcs.ALL.stream()
                        .flatMap(rpc -> rpc.paths().stream())
                        .map(prefix::concat));
        return Stream.concat(paths.stream().filter(path -> !path.endsWith("/")), calls)
                .filter(this::isKnown)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Their paths are put together of words. */
    private Set<String> checks() {
        NodeHealth health = server.services().find(NodeHealth.class).orElseThrow();
        OneKeyRead read =
                new OneKeyRead(health, server.services().find(Kv.class).orElseThrow());
        return new HealthChecks(health, read, () -> true, Optional::empty, new RecordedMetrics())
                .pages()
                .keySet();
    }

    @Override
    public List<String> missing(Collection<String> earlier) {
        return earlier.stream().filter(path -> !isKnown(path)).toList();
    }

    /** Calls that want another method say so, and do nothing. */
    private boolean isKnown(String path) {
        int status = Http.get(server.clientEndpoint() + path).statusCode();
        return status != NOT_FOUND && !isRedirection(status);
    }

    private static boolean isRedirection(int status) {
        return status / 100 == 3;
    }

    private static Stream<String> texts(Class<?> type) {
        try (InputStream bytes = type.getResourceAsStream(
                type.getName().substring(type.getPackageName().length() + 1) + ".class")) {
            ConstPool constants = new ClassFile(new DataInputStream(bytes)).getConstPool();
            return IntStream.range(1, constants.getSize())
                    .filter(index -> constants.getTag(index) == ConstPool.CONST_String)
                    .mapToObj(constants::getStringInfo);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}

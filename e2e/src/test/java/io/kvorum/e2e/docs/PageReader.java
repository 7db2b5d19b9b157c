package io.kvorum.e2e.docs;

import io.kvorum.e2e.fixtures.PackagedServer;
import io.kvorum.e2e.fixtures.Page;
import io.kvorum.e2e.fixtures.Programs;
import io.kvorum.e2e.fixtures.ServerProcess;
import io.kvorum.e2e.fixtures.Shell;
import io.kvorum.e2e.fixtures.Typed;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Follows one page from its beginning, in a directory of its own. A server that the page starts answers from then on, until it
 * starts the next one; ports are free ones.
 */
final class PageReader implements AutoCloseable {
    private static final Path ROOT = Page.ROOT.toAbsolutePath().normalize();

    /** A member with its settings, in the foreground. */
    private static final Pattern START = Pattern.compile(
            "(?:(.*)\n)?(?:\\./|bin/)?kvorum((?:\\s+--(?!help|version|print-config)\\S+)*)", Pattern.DOTALL);

    private static final Pattern PORT =
            Pattern.compile("(?<=(?:localhost|127\\.0\\.\\d\\.\\d{1,3}|0\\.0\\.0\\.0):)\\d{4,5}");
    private static final String CLIENTS = "2379";

    /** Pages whose commands need this program, or what it makes. */
    private static final Map<String, String> NEEDED =
            Map.of("docs/kubernetes.md", "kubeadm", "examples/README.md", "redis-cli");

    private static final Path PRELUDE =
            StandIns.FILE.resolveSibling("prelude.sh").toAbsolutePath();

    private final String page;
    private final Path directory;
    private final Map<String, String> ports = new HashMap<>();
    private final List<ServerProcess> started = new ArrayList<>();
    private final List<Path> links = new ArrayList<>();
    private String address;

    /** @param shared answers while the page starts no server */
    PageReader(String page, Path parent, ServerProcess shared) {
        this.page = page;
        this.directory = parent.resolve(page.replaceAll("\\W", "-"));
        this.address = shared.endpoint().replace("http://", "");
        ports.put(CLIENTS, address.replaceFirst(".*:", ""));
        try {
            Files.createDirectory(directory);
            // What a clone has, and what the unpacked archive has.
            link("docs", ROOT.resolve("docs"));
            link("examples", ROOT.resolve("examples"));
            link("bin", home().resolve("bin"));
            link("conf", home().resolve("conf"));
            link("lib", home().resolve("lib"));
            link("kvorum", home().resolve("bin/kvorum"));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private void link(String name, Path target) throws IOException {
        links.add(Files.createSymbolicLink(directory.resolve(name), target));
    }

    private static Path home() {
        PackagedServer.require();
        return PackagedServer.HOME;
    }

    boolean reads(String other) {
        return page.equals(other);
    }

    void follow(PageCommand command) {
        if (NEEDED.containsKey(page)) {
            Programs.require(NEEDED.get(page));
        }
        Matcher start = START.matcher(command.text().replace("\\\n", " "));
        if (start.matches()) {
            if (start.group(1) != null) {
                shell(start.group(1)).succeed(here(start.group(1)));
            }
            start(start.group(2).strip());
            return;
        }
        String text = here(command.text());
        Shell shell = shell(text);
        List<Typed> typed = Typed.in(text);
        if (!command.console()) {
            shell.succeed(text);
        } else if (typed.stream().allMatch(one -> one.output().isBlank())) {
            typed.forEach(one -> shell.succeed(one.text()));
        } else {
            shell.type(typed);
        }
    }

    private String here(String text) {
        return PORT.matcher(text)
                .replaceAll(port ->
                        ports.computeIfAbsent(port.group(), absent -> Integer.toString(ServerProcess.freePort())));
    }

    private void start(String flags) {
        started.forEach(ServerProcess::close);
        ports.clear();
        List<String> all = new ArrayList<>();
        if (!flags.isEmpty()) {
            all.addAll(List.of(here(flags).split("\\s+")));
        }
        ServerProcess server = ServerProcess.in(directory).variable("KVORUM_DATA_DIR", "data-" + started.size());
        // Some clients ask the server where it is to be reached.
        String clients = "http://" + here("127.0.0.1:" + CLIENTS);
        variables().forEach(server::variable);
        server.variable("KVORUM_LISTEN_CLIENT_URLS", clients).variable("KVORUM_ADVERTISE_CLIENT_URLS", clients);
        started.add(server.run(all));
        server.awaitServing();
        address = server.endpoint().replace("http://", "");
        ports.put(CLIENTS, address.replaceFirst(".*:", ""));
    }

    /** What flags do not say. */
    private static Map<String, String> variables() {
        return Map.of(
                "KVORUM_LISTEN_CLIENT_URLS", "http://127.0.0.1:0",
                "KVORUM_ADVERTISE_CLIENT_URLS", "http://127.0.0.1:2379",
                "KVORUM_LISTEN_PEER_URLS", "http://127.0.0.1:0",
                "KVORUM_WARM_UP", "0s",
                "JAVA_HOME", System.getProperty("java.home"));
    }

    private Shell shell(String text) {
        Shell shell = new Shell(directory)
                .variable("PATH", home().resolve("bin") + ":" + System.getenv("PATH"))
                .variable("BASH_ENV", PRELUDE.toString())
                .variable("SERVER", address)
                .variable("KVORUM_JAVA_OPTS", PackagedServer.C1_ONLY)
                .variable("ETCDCTL_API", "3")
                .variable("ETCDCTL_COMMAND_TIMEOUT", "60s");
        if (!text.contains("--endpoints=")) {
            // etcdctl takes only one of both.
            shell.variable("ETCDCTL_ENDPOINTS", address);
        }
        variables().forEach(shell::variable);
        return shell;
    }

    @Override
    public void close() {
        started.forEach(ServerProcess::close);
        try {
            for (Path link : links) {
                Files.delete(link);
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}

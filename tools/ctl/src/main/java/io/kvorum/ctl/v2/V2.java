package io.kvorum.ctl.v2;

import io.kvorum.cli.ArgumentLimit;
import io.kvorum.cli.Failure;
import io.kvorum.cli.Invocation;
import io.kvorum.client.http2.CertificateRequests;
import io.kvorum.client.http2.PemFiles;
import io.kvorum.ctl.v2.Options.Kind;
import io.kvorum.net.ServerUrl;
import io.kvorum.net.UrlLists;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/** Runs a command line for the v2 API. */
public final class V2 {
    private static final int NO_COMMAND = 3;
    private static final int UNREACHED_AT_START = 2;

    /** The global flags and their value types. */
    private static final Map<String, Kind> FLAGS = Map.ofEntries(
            Map.entry("debug", Kind.SWITCH),
            Map.entry("no-sync", Kind.SWITCH),
            Map.entry("output", Kind.TEXT),
            Map.entry("discovery-srv", Kind.TEXT),
            Map.entry("insecure-discovery", Kind.SWITCH),
            Map.entry("endpoints", Kind.TEXT),
            Map.entry("cert-file", Kind.TEXT),
            Map.entry("key-file", Kind.TEXT),
            Map.entry("ca-file", Kind.TEXT),
            Map.entry("username", Kind.TEXT),
            Map.entry("timeout", Kind.DURATION),
            Map.entry("total-timeout", Kind.DURATION),
            Map.entry("help", Kind.SWITCH),
            Map.entry("version", Kind.SWITCH));

    private static final Map<String, String> ALIASES = Map.of(
            "o",
            "output",
            "D",
            "discovery-srv",
            "C",
            "endpoints",
            "peers",
            "endpoints",
            "endpoint",
            "endpoints",
            "u",
            "username",
            "h",
            "help",
            "v",
            "version",
            "r",
            "recursive",
            "q",
            "quorum");

    private final Invocation invocation;

    private V2(Invocation invocation) {
        this.invocation = invocation;
    }

    /** Runs the command line and returns the exit status. */
    public static int run(Invocation invocation) {
        try {
            new V2(invocation).perform();
            return 0;
        } catch (Failure failure) {
            String message = failure.message();
            if (message.startsWith(Http.PLAIN)) {
                invocation.error().line(message.substring(1));
            } else if (!message.isEmpty()) {
                invocation.error().line("Error: " + message);
            }
            return failure.status();
        }
    }

    private void perform() {
        Options global = parse(invocation.arguments(), FLAGS, true, "");
        if (global.isOn("version")) {
            invocation.out().line("etcdctl version: 3.4.23").line("API version: 2");
            return;
        }
        List<String> words = global.words();
        if (words.isEmpty() || words.get(0).equals("help") || global.isOn("help")) {
            invocation.out().print(V2Commands.overview());
            return;
        }
        String command = words.get(0);
        if (!V2Commands.has(command)) {
            throw unknownCommand(command);
        }
        List<String> rest = words.subList(1, words.size());
        if (V2Commands.isGroup(command)) {
            if (rest.isEmpty() || List.of("help", "h", "--help", "-help", "-h").contains(rest.get(0))) {
                invocation.out().print(V2Commands.help(command));
                return;
            }
            if (!V2Commands.has(command + " " + rest.get(0))) {
                throw unknownCommand(rest.get(0));
            }
            command += " " + rest.get(0);
            rest = rest.subList(1, rest.size());
        }
        Options options = parse(rest, V2Commands.flags(command), command.equals("exec-watch"), command);
        if (options.isOn("help")) {
            invocation.out().print(V2Commands.help(command));
            return;
        }
        ArgumentLimit limit = V2Commands.argumentLimit(command);
        if (options.words().size() > limit.max()) {
            throw new Failure(
                    Failure.ERROR,
                    " " + limit.exceededBy(command, options.words().size()));
        }
        dispatch(command, options, global);
    }

    private static Failure unknownCommand(String word) {
        // A misplaced flag may have a secret as its value.
        return new Failure(NO_COMMAND, Http.PLAIN + "No help topic for '" + word.replaceFirst("(?s)=.*", "") + "'");
    }

    private Options parse(
            List<String> arguments, Map<String, Kind> flags, boolean stopAtFirstArgument, String command) {
        Map<String, String> aliases = new HashMap<>(ALIASES);
        if (!command.isEmpty()) {
            aliases.put("f", "forever");
        }
        try {
            return Options.parse(
                    arguments,
                    flags,
                    aliases,
                    stopAtFirstArgument,
                    command.isEmpty() ? ArgumentLimit.NONE : V2Commands.argumentLimit(command));
        } catch (IllegalArgumentException wrong) {
            invocation.out().line("Incorrect Usage" + (command.isEmpty() ? ". " : ": ") + wrong.getMessage() + "\n");
            invocation.out().print(command.isEmpty() ? V2Commands.overview() : V2Commands.help(command));
            throw new Failure(Failure.ERROR, Http.PLAIN + wrong.getMessage());
        }
    }

    private void dispatch(String command, Options options, Options global) {
        if (command.equals("backup")) {
            throw new Failure(
                    Failure.ERROR,
                    " backup is not supported: it reads the data directory of a stopped etcd. For a running cluster use:"
                            + " ETCDCTL_API=3 etcdctl snapshot save FILE");
        }
        Http http = connect(global, command);
        String format = global.text("output", "simple");
        String[] parts = command.split(" ");
        switch (parts[0]) {
            case "member" -> {
                new Members(http, invocation.out()).run(parts[1], options.words());
            }
            case "cluster-health" -> {
                new Members(http, invocation.out()).health(options.isOn("forever"), invocation.process());
            }
            case "user" -> {
                users(http, options).user(parts[1]);
            }
            case "role" -> {
                users(http, options).role(parts[1]);
            }
            case "auth" -> {
                users(http, options).auth(parts[1]);
            }
            case "watch" -> {
                new Keys(http, options, format, invocation).watch();
            }
            case "exec-watch" -> {
                new Keys(http, options, format, invocation).execute();
            }
            default -> {
                if (!List.of("simple", "extended", "json").contains(format)) {
                    throw Members.plain("Unsupported output format: " + format);
                }
                new Keys(http, options, format, invocation).run(command);
            }
        }
    }

    private Users users(Http http, Options options) {
        return new Users(http, options, () -> V2Commands.newPassword(invocation), invocation.out());
    }

    private Http connect(Options global, String command) {
        String given = setting(global, "endpoints", "ETCDCTL_ENDPOINTS", "ETCDCTL_ENDPOINT", "ETCDCTL_PEERS");
        if (given.isEmpty()
                && !setting(global, "discovery-srv", "ETCDCTL_DISCOVERY_SRV").isEmpty()) {
            throw new Failure(Failure.ERROR, " the v2 commands do not support --discovery-srv; use --endpoints");
        }
        List<String> endpoints = new ArrayList<>();
        for (String endpoint : UrlLists.split(
                given.isEmpty() ? "http://127.0.0.1:2379,http://127.0.0.1:4001" : given.replaceFirst(",+$", ""))) {
            String url = ServerUrl.maskedEndpoint(endpoint.strip());
            if (!url.contains("://")) {
                throw Members.plain("parse \"" + url + "\": first path segment in URL cannot contain colon");
            }
            endpoints.add(url);
        }
        boolean printsCurl = global.isOn("debug");
        int timeoutMillis = (int) (io.kvorum.cli.text.Durations.nanoseconds(global.text("timeout", "2s")) / 1_000_000);
        CertificateRequests requests = new CertificateRequests();
        Http http = new Http(
                endpoints, Math.max(1, timeoutMillis), tls(global, requests), requests, printsCurl, invocation);
        String user = setting(global, "username", "ETCDCTL_USERNAME");
        if (!user.isEmpty()) {
            int colon = user.indexOf(':');
            http.logIn(
                    colon < 0 ? user : user.substring(0, colon),
                    colon < 0 ? V2Commands.password("Password: ", invocation) : user.substring(colon + 1));
        }
        if (!global.isOn("no-sync") && !command.equals("cluster-health")) {
            synchronize(http, printsCurl);
        }
        if (printsCurl) {
            invocation.error().line("Cluster-Endpoints: " + String.join(", ", http.endpoints()));
        }
        return http;
    }

    /** Switches to the client URLs of all members, so that any of them can serve the request. */
    private void synchronize(Http http, boolean printsCurl) {
        if (printsCurl) {
            invocation
                    .error()
                    .line("start to sync cluster using endpoints(" + String.join(",", http.endpoints()) + ")");
        }
        try {
            List<String> found = new Members(http, invocation.out()).clientUrls();
            if (!found.isEmpty()) {
                http.use(found);
            }
        } catch (Failure unreached) {
            throw new Failure(UNREACHED_AT_START, unreached.message());
        }
        if (printsCurl) {
            invocation.error().line("got endpoints(" + String.join(",", http.endpoints()) + ") after sync");
        }
    }

    private String setting(Options global, String flag, String... variables) {
        if (global.isGiven(flag)) {
            return global.text(flag, "");
        }
        for (String variable : variables) {
            if (!invocation.variable(variable).isEmpty()) {
                return invocation.variable(variable);
            }
        }
        return "";
    }

    private @Nullable SSLSocketFactory tls(Options global, CertificateRequests requests) {
        String certificate = setting(global, "cert-file", "ETCDCTL_CERT_FILE");
        String key = setting(global, "key-file", "ETCDCTL_KEY_FILE");
        String caFile = setting(global, "ca-file", "ETCDCTL_CA_FILE");
        if (certificate.isEmpty() && caFile.isEmpty()) {
            return null;
        }
        try {
            KeyManager keys = certificate.isEmpty()
                    ? null
                    : PemFiles.keyManager(invocation.file(certificate), invocation.file(key));
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(
                    new KeyManager[] {requests.recording(keys)},
                    new TrustManager[] {PemFiles.trustManager(caFile.isEmpty() ? null : invocation.file(caFile))},
                    null);
            return context.getSocketFactory();
        } catch (IllegalArgumentException | GeneralSecurityException unusable) {
            throw Members.plain(String.valueOf(unusable.getMessage()));
        }
    }
}

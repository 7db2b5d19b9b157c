package io.kvorum.ctl.cluster;

import io.kvorum.cli.Failure;
import io.kvorum.cli.text.Quoted;
import java.util.List;

/** Rejects invalid peer URLs before a request is sent (T219). */
final class PeerUrls {
    private PeerUrls() {}

    static void check(List<String> urls) {
        for (String url : urls) {
            String problem = problem(url);
            if (!problem.isEmpty()) {
                throw new Failure(Failure.ERROR, problem);
            }
        }
    }

    private static String problem(String url) {
        int colon = url.indexOf(':');
        int slash = url.indexOf('/');
        String scheme = colon < 0 ? "" : url.substring(0, colon);
        if (colon == 0) {
            return "parse " + Quoted.quote(url) + ": missing protocol scheme";
        }
        if (colon > 0 && !scheme.matches("[A-Za-z][A-Za-z0-9+.-]*") && (slash < 0 || slash > colon)) {
            return "parse " + Quoted.quote(url) + ": first path segment in URL cannot contain colon";
        }
        if (!List.of("http", "https", "unix", "unixs").contains(scheme)) {
            return "URL scheme must be http, https, unix, or unixs: " + url;
        }
        String rest = url.substring(colon + 1);
        String host = rest.startsWith("//") ? rest.substring(2).split("/", 2)[0] : "";
        if (scheme.startsWith("http") && !host.matches(".*:\\d+")) {
            return "URL address does not have the form \"host:port\": " + url;
        }
        return scheme.startsWith("http") && !rest.equals("//" + host) ? "URL must not contain a path: " + url : "";
    }
}

package io.kvorum.server;

import io.kvorum.server.config.setting.UrlList;
import io.kvorum.server.config.source.ConfigurationException;
import io.kvorum.server.config.source.Problem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Translates the arguments of {@link Kvorum.Builder#cluster} into settings. */
final class EmbeddedCluster {
    private static final Pattern BINDABLE_HOST = Pattern.compile("localhost|\\d{1,3}(\\.\\d{1,3}){3}|\\[.+]");
    private static final Pattern NAME = Pattern.compile("[^\\s=,]+");
    private static final List<String> WILDCARD_HOSTS = List.of("", "0.0.0.0", "[::]");

    private EmbeddedCluster() {}

    /** Returns the settings of the member named {@code self}, or throws a {@link ConfigurationException} with all mistakes. */
    static Map<String, String> settings(String self, Map<String, String> peerUrls) {
        SortedMap<String, String> members = new TreeMap<>(peerUrls);
        List<String> mistakes = mistakes(self, members);
        if (!mistakes.isEmpty()) {
            throw new ConfigurationException(
                    mistakes.stream().map(text -> new Problem(false, text)).toList());
        }
        String own = UrlList.url(members.get(self));
        return Map.of(
                "name",
                self,
                "initial-advertise-peer-urls",
                own,
                "listen-peer-urls",
                listenUrl(own),
                "initial-cluster",
                members.entrySet().stream()
                        .map(member -> member.getKey() + "=" + member.getValue())
                        .collect(Collectors.joining(",")));
    }

    /** A host name may resolve to a loopback address on the host itself, where other members could not connect. */
    private static String listenUrl(String url) {
        String host = UrlList.host(url);
        return BINDABLE_HOST.matcher(host).matches() ? url : url.replace("//" + host + ":", "//0.0.0.0:");
    }

    private static List<String> mistakes(String self, SortedMap<String, String> members) {
        List<String> mistakes = new ArrayList<>();
        if (!members.containsKey(self)) {
            mistakes.add("this member's name \"" + self + "\" is not among the cluster's members " + members.keySet()
                    + "; list every member, including this one");
        }
        Map<String, String> namesByAddress = new HashMap<>();
        members.forEach((name, url) -> {
            if (!NAME.matcher(name).matches()) {
                mistakes.add("the member name \"" + name + "\" is invalid; use a name without spaces, commas or \"=\"");
            }
            try {
                String other = namesByAddress.putIfAbsent(address(url), name);
                if (other != null) {
                    mistakes.add("members \"" + other + "\" and \"" + name + "\" have the same peer address "
                            + address(url) + "; give each its own host or port");
                }
            } catch (IllegalArgumentException invalid) {
                mistakes.add("the peer URL of member \"" + name + "\" is invalid (" + invalid.getMessage()
                        + "); use a URL such as http://10.0.0.1:2380");
            }
        });
        return mistakes;
    }

    /** Returns the host and port. */
    private static String address(String text) {
        String url = UrlList.url(text);
        if (UrlList.isUnix(url) || WILDCARD_HOSTS.contains(UrlList.host(url)) || url.matches(".*:0+")) {
            throw new IllegalArgumentException("other members cannot connect to " + url);
        }
        return url.substring(url.indexOf("//") + 2).toLowerCase(Locale.ROOT);
    }
}

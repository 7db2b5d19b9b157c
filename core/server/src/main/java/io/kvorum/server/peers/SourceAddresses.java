package io.kvorum.server.peers;

import io.kvorum.formats.log.LogFields;
import io.kvorum.server.config.Configuration;
import io.kvorum.server.config.setting.ClusterSettings;
import io.kvorum.server.config.setting.FeatureGate;
import io.kvorum.server.config.setting.TuningSettings;
import io.kvorum.server.config.setting.UrlList;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Where connections to other members come from with the feature gate SetMemberLocalAddr (C25): from an address that this member
 * advertises, as a machine with several may have another one on its shortest way, which is not in the certificate.
 *
 * @param advertised the addresses in the peer URLs, in their order; names do not count. None while the gate is closed
 */
record SourceAddresses(List<InetAddress> advertised) {
    private static final Logger LOG = LoggerFactory.getLogger(SourceAddresses.class);

    /** What is looked up nowhere: an address in numbers. */
    private static final Pattern LITERAL = Pattern.compile("\\d{1,3}(\\.\\d{1,3}){3}|\\[[0-9a-fA-F:.]+(%25\\w+)?]");

    static SourceAddresses of(Configuration configuration) {
        if (!configuration.get(TuningSettings.FEATURE_GATES).isOpen(FeatureGate.SET_MEMBER_LOCAL_ADDRESS)) {
            return new SourceAddresses(List.of());
        }
        UrlList urls = configuration.get(ClusterSettings.INITIAL_ADVERTISE_PEER_URLS);
        SourceAddresses sources = of(urls.urls());
        if (sources.advertised.isEmpty()) {
            LogFields.at(LOG, Level.WARN)
                    .addKeyValue("advertise-peer-urls", urls)
                    .log("unable to set a member local address due to lack of suitable local addresses: the"
                            + " feature gate SetMemberLocalAddr needs a peer URL with an IP address"
                            + " instead of a host name");
        }
        return sources;
    }

    static SourceAddresses of(List<String> urls) {
        return new SourceAddresses(urls.stream()
                .map(UrlList::host)
                .flatMap(SourceAddresses::literal)
                .filter(address -> !address.isAnyLocalAddress())
                .toList());
    }

    private static Stream<InetAddress> literal(String host) {
        if (!LITERAL.matcher(host).matches()) {
            return Stream.empty();
        }
        try {
            return Stream.of(InetAddress.getByName(host.replace("%25", "%")));
        } catch (UnknownHostException noAddress) {
            return Stream.empty();
        }
    }

    /**
     * The first that is no loopback address, which is what etcd takes, or the first of them that speaks the other side's version
     * of IP; if only the other version is there, the attempt fails and the next address of the name is tried. Within the machine a
     * loopback address will do.
     */
    Optional<InetAddress> towards(InetAddress remote) {
        Predicate<InetAddress> loopback = InetAddress::isLoopbackAddress;
        List<InetAddress> outward =
                advertised.stream().filter(loopback.negate()).toList();
        return first(outward, remote)
                .or(() -> outward.stream().findFirst())
                .or(() -> remote.isLoopbackAddress() ? first(advertised, remote) : Optional.empty());
    }

    private static Optional<InetAddress> first(List<InetAddress> addresses, InetAddress remote) {
        return addresses.stream()
                .filter(own -> own.getClass() == remote.getClass())
                .findFirst();
    }
}

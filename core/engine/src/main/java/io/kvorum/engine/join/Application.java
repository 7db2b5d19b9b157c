package io.kvorum.engine.join;

import io.kvorum.engine.config.JoinSecret;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The settings and the data of an {@link Applicant}.
 *
 * @param peerUrls the applicant's own peer URLs
 * @param founders empty if the settings do not list the applicant among the founders
 * @param contactUrls where to look for a running cluster besides the founders' URLs; may include the applicant's own
 * @param autoRejoin whether it may replace the member that has its peer URLs
 * @param join whether it may join with a new address
 * @param existing whether the operator says that the cluster exists. It then never founds one, and takes the ID of an unstarted member
 *     that {@code member add} created for its peer URLs
 */
public record Application(
        String name,
        List<String> peerUrls,
        Optional<Founders> founders,
        List<String> contactUrls,
        boolean autoRejoin,
        boolean join,
        boolean existing,
        Optional<JoinSecret> secret,
        LocalData data) {

    public Application {
        peerUrls = peerUrls.stream().sorted().toList();
        contactUrls = List.copyOf(contactUrls);
    }

    public Application with(LocalData other) {
        return new Application(name, peerUrls, founders, contactUrls, autoRejoin, join, existing, secret, other);
    }

    /** The URLs of other processes that the settings name. */
    Set<String> listedUrls() {
        Set<String> urls = founderUrls();
        urls.addAll(contactUrls);
        peerUrls.forEach(urls::remove);
        return urls;
    }

    Set<String> founderUrls() {
        Set<String> urls = new TreeSet<>();
        founders.ifPresent(all -> all.membership().members().forEach(founder -> urls.addAll(founder.peerUrls())));
        return urls;
    }
}

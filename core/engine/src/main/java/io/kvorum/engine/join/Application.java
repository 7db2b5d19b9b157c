package io.kvorum.engine.join;

import io.kvorum.engine.config.JoinSecret;
import java.util.List;
import java.util.Optional;

/**
 * The settings and the data of an {@link Applicant}.
 *
 * @param peerUrls its own
 * @param founders empty if it never founds a cluster
 * @param contactUrls where to look for a running cluster besides the founders' URLs; may include its own
 * @param autoRejoin whether it may replace the member that has its peer URLs
 * @param join whether it may join with a new address
 * @param addedByOperator whether it takes the ID of an unstarted member that {@code member add} created for its peer URLs
 */
public record Application(
        String name,
        List<String> peerUrls,
        Optional<Founders> founders,
        List<String> contactUrls,
        boolean autoRejoin,
        boolean join,
        boolean addedByOperator,
        Optional<JoinSecret> secret,
        LocalData data) {

    public Application {
        peerUrls = peerUrls.stream().sorted().toList();
        contactUrls = List.copyOf(contactUrls);
    }
}

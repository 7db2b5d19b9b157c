package io.kvorum.engine.config;

import io.kvorum.spi.MemberId;
import java.util.List;

/**
 * Who this member is.
 *
 * @param name published through the log (R283)
 * @param clientUrls where clients reach this member, published through the log
 * @param serverVersion version of the etcd API, {@code major.minor.patch}
 */
public record MemberIdentity(MemberId id, long clusterId, String name, List<String> clientUrls, String serverVersion) {
    public MemberIdentity {
        clientUrls = List.copyOf(clientUrls);
    }
}

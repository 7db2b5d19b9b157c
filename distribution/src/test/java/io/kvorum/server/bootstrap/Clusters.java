package io.kvorum.server.bootstrap;

import io.kvorum.api.etcdserverpb.Member;
import io.kvorum.engine.cluster.MembersProtocol.Members;
import io.kvorum.spi.MemberId;
import java.util.List;

/** Running clusters for tests. */
final class Clusters {
    static final long ID = 0xc1;

    private Clusters() {}

    static Members of(Member... members) {
        return new Members(ID, new MemberId(1), List.of(members), List.of());
    }

    static Member started(MemberId id, String name, String... peerUrls) {
        return added(id, peerUrls).toBuilder()
                .setName(name)
                .addClientURLs("http://client")
                .build();
    }

    static Member added(MemberId id, String... peerUrls) {
        return Member.newBuilder()
                .setID(id.value())
                .addAllPeerURLs(List.of(peerUrls))
                .build();
    }
}

package io.kvorum.engine.cluster;

import io.kvorum.api.etcdserverpb.Member;
import io.kvorum.spi.MemberId;
import java.util.List;

/** A peer's response on the members channel: its member list, and what it says about its own data. */
public record PeerHistory(MembersProtocol.Members list, History history) {
    /**
     * Infers the history of an older release, which sends only the list. Such a release sends an empty list to a member only while it
     * joins. Its list looks the same in {@code await-founders} as in an empty cluster in which no member has started.
     */
    static PeerHistory ofOlderRelease(MembersProtocol.Members list) {
        if (list.members().isEmpty()) {
            return new PeerHistory(list, new History.NoData());
        }
        boolean begun = !list.removed().isEmpty() || list.members().stream().anyMatch(m -> m.getClientURLsCount() > 0);
        return new PeerHistory(list, begun ? History.of(list.removed()) : new History.Unknown());
    }

    public MemberId id() {
        return list.answering();
    }

    /** Empty until the peer has applied its own addition. */
    public List<String> peerUrls() {
        return list.find(id()).<List<String>>map(Member::getPeerURLsList).orElse(List.of());
    }
}

package io.kvorum.journal.store;

import java.util.List;

/**
 * The newest process of a member.
 *
 * @param incarnation what {@link Journal#register} returned to it; a process that registered later has a higher one, whatever its member
 * @param heartbeat changes with each {@link Journal#renew}
 * @param peerUrls those of the last renewal; empty before the first
 */
public record Registration(long member, long incarnation, long heartbeat, List<String> peerUrls) {
    public Registration {
        peerUrls = List.copyOf(peerUrls);
    }
}

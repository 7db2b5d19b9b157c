package io.kvorum.client;

import io.kvorum.api.etcdserverpb.MemberListRequest;
import io.kvorum.api.etcdserverpb.MemberListResponse;
import io.kvorum.api.etcdserverpb.ResponseHeader;
import io.kvorum.client.error.EtcdException;
import io.kvorum.client.http2.Endpoint;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Keeps the client's endpoints in step with the cluster's member list; see {@link ClientBuilder#followMembers}. */
final class MemberFollower implements Runnable {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final Calls calls;
    private final Members members;
    private final Duration interval;
    private final List<Member> configured;

    /** The configured endpoints that a member has advertised, unlike that of a load balancer. */
    private final Set<Member> direct = new HashSet<>();

    private MemberListResponse followed = MemberListResponse.getDefaultInstance();

    MemberFollower(Calls calls, Members members, Duration interval) {
        this.calls = calls.within(TIMEOUT);
        this.members = members;
        this.interval = interval;
        configured = members.inUse();
        members.several = true;
    }

    @Override
    public void run() {
        do {
            refresh();
        } while (calls.members.pause(interval.toNanos()));
    }

    private void refresh() {
        try {
            // Linearizable, because a member that is cut off may have missed a change.
            MemberListResponse list = list(calls, true);
            if (followed.hasHeader()
                    && followed.getHeader().getClusterId() != list.getHeader().getClusterId()) {
                calls.warn("cannot follow the cluster's members: an endpoint responds with another cluster ID;"
                        + " if the cluster was restored, build a new client");
                return;
            }
            Set<Member> next = endpointsFor(list);
            if (next.stream().anyMatch(endpoint -> belongsTo(list, endpoint))) {
                members.use(List.copyOf(next));
                followed = list;
                return;
            }
        } catch (EtcdException failure) {
            if (!calls.isTransient(failure)) {
                calls.warn("cannot follow the cluster's members: " + failure.text());
            }
        }
        members.use(Stream.concat(
                        members.inUse().stream(), configured.stream().filter(given -> mayUse(followed, given)))
                .distinct()
                .toList());
    }

    /** A listed member stays in use while it is down, because it may be needed before the next refresh. */
    private Set<Member> endpointsFor(MemberListResponse list) {
        Set<Member> next = new LinkedHashSet<>();
        var voters = list.getMembersList().stream()
                .filter(member -> !member.getIsLearner())
                .toList();
        for (var voter : voters) {
            voter.getClientURLsList().stream()
                    .filter(this::isAllowed)
                    .map(url -> members.forEndpoint(Endpoint.of(url, false)))
                    .filter(listed -> mayUse(list, listed))
                    .findFirst()
                    .ifPresent(next::add);
        }
        boolean complete = next.size() == voters.size();
        configured.stream().filter(next::contains).forEach(direct::add);
        configured.stream()
                .filter(given -> !next.contains(given))
                .filter(given -> (!complete || !direct.contains(given)) && belongsTo(list, given))
                .forEach(next::add);
        return next;
    }

    /** Another cluster may have taken over the address of a removed member. */
    private boolean mayUse(MemberListResponse list, Member endpoint) {
        return members.inUse().contains(endpoint) || belongsTo(list, endpoint);
    }

    private static MemberListResponse list(Calls through, boolean linearizable) {
        return new ClusterCalls(through)
                .memberList(MemberListRequest.newBuilder()
                        .setLinearizable(linearizable)
                        .build());
    }

    /** A remote member's {@code localhost} or socket file could be another server on this machine, which must not get the credentials. */
    private boolean isAllowed(String url) {
        try {
            Endpoint listed = Endpoint.of(url, false);
            return (listed.secure()
                            || configured.stream()
                                    .noneMatch(given -> given.endpoint().secure()))
                    && (!listed.isLocal()
                            || configured.stream()
                                    .allMatch(given -> given.endpoint().isLocal()));
        } catch (IllegalArgumentException invalid) {
            return false;
        }
    }

    /** Whether the endpoint responds as one of the listed members. */
    private boolean belongsTo(MemberListResponse list, Member endpoint) {
        try {
            ResponseHeader header = list(calls.once(endpoint), false).getHeader();
            return header.getClusterId() == list.getHeader().getClusterId()
                    && list.getMembersList().stream().anyMatch(member -> member.getID() == header.getMemberId());
        } catch (EtcdException unreachable) {
            return false;
        }
    }
}

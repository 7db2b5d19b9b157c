package io.kvorum.engine;

import io.kvorum.api.Auth;
import io.kvorum.api.Cluster;
import io.kvorum.api.Election;
import io.kvorum.api.Kv;
import io.kvorum.api.Lease;
import io.kvorum.api.Lock;
import io.kvorum.api.Maintenance;
import io.kvorum.api.NodeHealth;
import io.kvorum.api.Watch;
import io.kvorum.api.rpc.Services;
import io.kvorum.api.v2.AuthV2;
import io.kvorum.api.v2.KeysV2;
import io.kvorum.api.v2.NodeStatistics;
import io.kvorum.engine.admission.RequestTimes;
import io.kvorum.engine.auth.Logins;
import io.kvorum.engine.auth.Passwords;
import io.kvorum.engine.backup.Backups;
import io.kvorum.engine.election.ElectionService;
import io.kvorum.engine.election.LockService;
import io.kvorum.engine.health.HealthReports;
import io.kvorum.engine.health.Monitoring;
import io.kvorum.engine.lease.LeaseAnswers;
import io.kvorum.engine.lease.LeaseAuthority;
import io.kvorum.engine.lease.LeaseReads;
import io.kvorum.engine.lease.ReadOnlyLeases;
import io.kvorum.engine.maintenance.BackendHash;
import io.kvorum.engine.maintenance.DowngradeCalls;
import io.kvorum.engine.maintenance.HashMeters;
import io.kvorum.engine.maintenance.LeaderTransfer;
import io.kvorum.engine.maintenance.MemberStatus;
import io.kvorum.engine.read.BoundedReads;
import io.kvorum.engine.read.RangeTimes;
import io.kvorum.engine.read.ReadGate;
import io.kvorum.engine.snapshot.Snapshots;
import io.kvorum.engine.v2.Waiters;
import io.kvorum.engine.v2.auth.Authorization;
import io.kvorum.engine.watch.WatchHub;
import io.kvorum.spi.consensus.Consensus;
import io.kvorum.state.cluster.ClusterState;
import io.kvorum.state.lease.LeaseRules;
import io.kvorum.state.part.ReplicatedPart;

/**
 * Creates the services that transports call.
 *
 * @param leaseGate the read gate for lease renewals, whose clients wait no longer than a second (R128)
 * @param watches all watches of this member
 * @param waiters the pending wait requests of the v2 API
 */
record ServiceWiring(
        Core core,
        Consensus consensus,
        ReadGate gate,
        ReadGate leaseGate,
        PeerServices peers,
        WatchHub watches,
        Waiters waiters,
        Backups backups,
        Snapshots snapshots,
        HashMeters hashMeters,
        NodeStatisticsService statistics) {

    /** @param data whether the calls are refused while this member is marked corrupt */
    CallGate calls(boolean data) {
        return new CallGate(core.self, cluster(), core.leader, core.callers, gate, core.streams, data);
    }

    private ClusterState cluster() {
        return core.state.cluster();
    }

    Services services() {
        CallGate calls = calls(true);
        CallGate adminCalls = calls(false);
        Passwords passwords = new Passwords(core.config.authentication(), core.runtime);
        Authorization usersV2 = new Authorization(core.state.usersV2(), passwords);
        Kv kv = kv(calls);
        Lease lease = lease(calls);
        Watch watch = new WatchService(calls, watches);
        GatedRecipes recipes =
                new GatedRecipes(adminCalls, new LockService(kv, lease, watch), new ElectionService(kv, lease, watch));
        return Services.builder()
                .add(Kv.class, kv)
                .add(Lease.class, lease)
                .add(Watch.class, watch)
                .add(Lock.class, recipes)
                .add(Election.class, recipes)
                .add(
                        Cluster.class,
                        new ClusterService(
                                adminCalls, cluster(), peers.changes(), gate, core.runtime.clock(), core::header))
                .add(Auth.class, auth(adminCalls, passwords))
                .add(Maintenance.class, maintenance(adminCalls))
                .add(
                        NodeHealth.class,
                        new NodeHealthService(
                                core.config, cluster(), core.leader, core.callers::areAsked, core.peers, core.progress))
                .add(KeysV2.class, keysV2(calls, usersV2))
                .add(AuthV2.class, new AuthV2Service(calls, core.proposals, passwords, usersV2))
                .add(NodeStatistics.class, statistics)
                .add(Monitoring.class, monitoring(adminCalls))
                .declare(Monitoring.CLUSTER_HEALTH)
                .build();
    }

    private Monitoring monitoring(CallGate calls) {
        HealthReports reports = peers.health(consensus, core.progress);
        snapshots.onProblem(reports::announceProblem);
        return (context, request, reply) ->
                calls.admitAtLearner(context, request, reply, caller -> reports.report(reply));
    }

    private Kv kv(CallGate calls) {
        return new KvService(
                core.config,
                calls,
                core.callers,
                core.proposals,
                core.space,
                gate,
                core.readLanes,
                new BoundedReads(
                        core.runtime.clock(),
                        core.readLanes,
                        core.config.timing().requestTimeout()),
                core.state.keys(),
                core.state.transactions(),
                core::header,
                new RangeTimes(core.runtime, new RequestTimes(core.runtime)));
    }

    private Lease lease(CallGate calls) {
        LeaderStanding standing = new LeaderStanding(
                core.leader,
                consensus,
                core.runtime.clock(),
                core.config.timing().heartbeatInterval(),
                gate,
                leaseGate,
                core.proposals);
        core.leaseClock.useAuthority(standing);
        LeaseAuthority authority = gate.readOnly().isPresent()
                ? new ReadOnlyLeases(core.leases, gate.readOnly().get())
                : peers.leases(
                        standing,
                        new LeaseAnswers(core.leases, core.leaseClock, standing, core::publishedHeader),
                        consensus,
                        core.leaseClock.lane());
        return new LeaseService(
                calls,
                core.callers,
                core.leases,
                core.proposals,
                core.space,
                LeaseRules.of(
                        core.config.timing().heartbeatInterval(),
                        core.config.timing().electionTimeout()),
                new LeaseReads(core.leases, core.leaseClock, authority, core::publishedHeader),
                cluster(),
                core.runtime.secureRandom());
    }

    private Auth auth(CallGate calls, Passwords passwords) {
        Logins logins = new Logins(
                core.config.authentication().tokens(),
                core.state.users(),
                core.tokens,
                core.callers,
                passwords,
                core.proposals,
                gate,
                core.applyLane,
                core.runtime.secureRandom());
        return new AuthService(
                calls, core.proposals, gate, core.state.users(), passwords, logins, core::publishedHeader);
    }

    private Maintenance maintenance(CallGate calls) {
        return new MaintenanceService(
                calls,
                core.proposals,
                core.memory,
                new MemberStatus(
                        core.config,
                        consensus,
                        cluster(),
                        core.leader,
                        core.state.storage(),
                        core.state::publishedIndex,
                        core.progress),
                new LeaderTransfer(core.config, core.runtime, core.applyLane, consensus, cluster(), core.leader),
                new DowngradeCalls(cluster(), gate, core.proposals, core::publishedHeader),
                core.state.keys(),
                core.state.storage(),
                new BackendHash(
                        core.applyLane,
                        core.state.storage(),
                        ReplicatedPart.keyspacesOf(core.state.parts()),
                        core.readLanes,
                        hashMeters),
                backups,
                hashMeters,
                core.readLanes,
                core::publishedHeader);
    }

    private KeysV2 keysV2(CallGate calls, Authorization users) {
        return new KeysV2Service(
                calls,
                users,
                core.proposals,
                core.space,
                gate,
                core.state.keysV2(),
                waiters,
                core.runtime.clock(),
                core.runtime.clientMemory().bytesMax() / 2);
    }
}

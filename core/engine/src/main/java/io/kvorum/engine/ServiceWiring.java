package io.kvorum.engine;

import io.kvorum.api.Kv;
import io.kvorum.api.Lease;
import io.kvorum.api.NodeHealth;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.api.Watch;
import io.kvorum.api.WatchStream;
import io.kvorum.api.answer.WatchAnswer;
import io.kvorum.api.etcdserverpb.WatchRequest;
import io.kvorum.api.rpc.EtcdRpcs;
import io.kvorum.api.rpc.Services;
import io.kvorum.api.v2.AuthV2;
import io.kvorum.api.v2.KeysV2;
import io.kvorum.api.v2.NodeStatistics;
import io.kvorum.engine.admission.RequestTimes;
import io.kvorum.engine.auth.Logins;
import io.kvorum.engine.auth.Passwords;
import io.kvorum.engine.backup.BackupGate;
import io.kvorum.engine.backup.Backups;
import io.kvorum.engine.call.Calls;
import io.kvorum.engine.call.DenialReports;
import io.kvorum.engine.call.GoClientFailover;
import io.kvorum.engine.call.Identification;
import io.kvorum.engine.call.MemberCondition;
import io.kvorum.engine.call.Route;
import io.kvorum.engine.call.Routes;
import io.kvorum.engine.call.Validation;
import io.kvorum.engine.election.ElectionService;
import io.kvorum.engine.election.LockService;
import io.kvorum.engine.election.QueueAccess;
import io.kvorum.engine.export.Exports;
import io.kvorum.engine.health.HealthReports;
import io.kvorum.engine.health.Monitoring;
import io.kvorum.engine.lease.LeaseAnswers;
import io.kvorum.engine.lease.LeaseAuthority;
import io.kvorum.engine.lease.LeaseReads;
import io.kvorum.engine.lease.ReadOnlyLeases;
import io.kvorum.engine.maintenance.AlarmCalls;
import io.kvorum.engine.maintenance.BackendHash;
import io.kvorum.engine.maintenance.DowngradeCalls;
import io.kvorum.engine.maintenance.HashMeters;
import io.kvorum.engine.maintenance.LeaderTransfer;
import io.kvorum.engine.maintenance.MemberStatus;
import io.kvorum.engine.read.BoundedReads;
import io.kvorum.engine.read.RangeTimes;
import io.kvorum.engine.read.ReadGate;
import io.kvorum.engine.snapshot.Snapshots;
import io.kvorum.engine.usage.CallMeter;
import io.kvorum.engine.usage.LoadSampler;
import io.kvorum.engine.usage.MeteredKeysV2;
import io.kvorum.engine.usage.MeteredWatch;
import io.kvorum.engine.usage.PoolReport;
import io.kvorum.engine.usage.UsageService;
import io.kvorum.engine.v2.Waiters;
import io.kvorum.engine.v2.auth.Authorization;
import io.kvorum.engine.v2.auth.V3Authentication;
import io.kvorum.engine.watch.WatchHub;
import io.kvorum.spi.consensus.Consensus;
import io.kvorum.state.cluster.ClusterState;
import io.kvorum.state.lease.LeaseRules;
import io.kvorum.state.part.ReplicatedPart;
import io.kvorum.state.txn.RangeQuery;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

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
        Optional<Exports> exports,
        NodeStatisticsService statistics,
        LoadSampler load) {

    private ClusterState cluster() {
        return core.state.cluster();
    }

    private MemberCondition condition() {
        return new MemberCondition(core.self, cluster(), core.leader, core.progress);
    }

    Identification identification() {
        return new Identification(core.callers, gate);
    }

    /** All RPCs behind the rules for all calls. The order of the filters is the order of their errors (R395). */
    Calls calls(Passwords passwords) {
        Routes data = new Routes();
        kv().addTo(data);
        lease().addTo(data);
        // An invalid token is reported per watcher, and the stream goes on (R168).
        data.bidirectional(WatchRequest.class, this::watch).credentials(Route.Credentials.RESOLVED);
        PoolReport pools = new PoolReport(core.config.member().name(), core.pools);
        new UsageService(
                        core.callers,
                        gate,
                        core.readLanes,
                        core.state.keys(),
                        load,
                        pools,
                        core.config.limits().heapBytes(),
                        () -> core.state.storage().stats().inUse())
                .addTo(data);
        Calls calls = new Calls(List.of(
                        new CallMeter(core.runtime.clock(), core.config.timing(), load),
                        core.streams,
                        condition(),
                        new Validation(core.space),
                        new DenialReports(core.callers),
                        identification()))
                .with(data);

        Routes others = recipes(calls.services().build());
        new ClusterService(
                        cluster(), peers.changes(), gate, core.progress::condition, core.runtime.clock(), core::header)
                .addTo(others);
        auth(passwords).addTo(others);
        maintenance().addTo(others);
        others.bind(Monitoring.CLUSTER_HEALTH, monitoring()).servedByLearners(request -> true);
        others.forEach(Route::servedWhileCorrupt);
        return calls.with(others).behind(new GoClientFailover(cluster(), core.progress, core.runtime.clock()));
    }

    private WatchStream watch(RequestContext context, Sink<WatchAnswer> sink) {
        return watches.open(context, new MeteredWatch(load, core.callers, context, sink));
    }

    /** The inner calls of locks and elections check the caller, and fail with the status Unknown (R368). */
    private Routes recipes(Services data) {
        Kv kv = data.find(Kv.class).orElseThrow();
        Lease lease = data.find(Lease.class).orElseThrow();
        Watch watch = data.find(Watch.class).orElseThrow();
        Routes routes = new Routes();
        QueueAccess access = new QueueAccess(identification());
        for (Object recipe :
                List.of(new LockService(kv, lease, watch, access), new ElectionService(kv, lease, watch, access))) {
            EtcdRpcs.ALL.stream()
                    .filter(rpc -> rpc.service().isInstance(recipe))
                    .forEach(rpc -> routes.bind(rpc, recipe).credentials(Route.Credentials.IGNORED));
        }
        return routes;
    }

    /** Adds the services that have no RPCs. */
    Consumer<Services.Builder> servicesWithoutRpcs(Passwords passwords) {
        V3Authentication v3 = new V3Authentication(
                core.state.users()::published, core.config.authentication().byCertificate());
        Authorization usersV2 = new Authorization(core.state.usersV2(), v3, passwords);
        NodeHealth health = new NodeHealthService(
                core.config, cluster(), core.leader, core.callers::areAsked, core.peers, core.progress, core.space);
        KeysV2 keysV2 = new MeteredKeysV2(load, keysV2(usersV2));
        return services -> services.add(NodeHealth.class, health)
                .add(KeysV2.class, keysV2)
                .add(AuthV2.class, new AuthV2Service(condition(), core.proposals, passwords, usersV2))
                .add(NodeStatistics.class, statistics);
    }

    private Monitoring monitoring() {
        HealthReports reports = peers.health(
                consensus,
                core.progress,
                core.state::eras,
                () -> exports.map(Exports::problems).orElse(List.of()));
        snapshots.onProblem(reports::announceProblem);
        return (context, request, reply) -> reports.report(reply);
    }

    private KvService kv() {
        return new KvService(
                core.config,
                core.callers,
                core.proposals,
                gate,
                core.readLanes,
                new BoundedReads(
                        core.runtime.clock(),
                        core.runtime.clientMemory(),
                        core.readLanes,
                        core.config.timing().requestTimeout()),
                core.state.keys(),
                new RangeQuery(core.state.keys()),
                core.state.transactions(),
                core::header,
                new RangeTimes(core.runtime, new RequestTimes(core.runtime)));
    }

    private LeaseService lease() {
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
                core.callers,
                core.leases,
                core.proposals,
                LeaseRules.of(
                        core.config.timing().heartbeatInterval(),
                        core.config.timing().electionTimeout()),
                new LeaseReads(core.leases, core.leaseClock, authority, core::publishedHeader),
                cluster(),
                core.runtime.secureRandom());
    }

    private AuthService auth(Passwords passwords) {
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
        return new AuthService(core.proposals, gate, core.state.users(), passwords, logins, core::publishedHeader);
    }

    private MaintenanceService maintenance() {
        return new MaintenanceService(
                new AlarmCalls(core.self, core.proposals, core.memory, core.space, core.progress),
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
                new BackupGate(backups, gate, core.leader, core.progress, consensus),
                hashMeters,
                core.readLanes,
                core::publishedHeader);
    }

    private KeysV2 keysV2(Authorization users) {
        return new KeysV2Service(
                condition(),
                users,
                core.proposals,
                core.space,
                gate,
                core.state.keysV2(),
                waiters,
                core.runtime.clock(),
                core.memory.keysV2Bytes());
    }
}

package io.kvorum.client;

import com.google.protobuf.ByteString;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.LeaseGrantResponse;
import io.kvorum.api.etcdserverpb.LeaseKeepAliveRequest;
import io.kvorum.api.etcdserverpb.LeaseKeepAliveResponse;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.WatchCreateRequest;
import io.kvorum.api.etcdserverpb.WatchResponse;
import io.kvorum.api.mvccpb.KeyValue;
import io.kvorum.client.error.EtcdException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A client of a cluster that speaks etcd's v3 API. Calls block, and throw {@link EtcdException} without an answer. Any thread.
 *
 * <p>{@link #within}, {@link #at} and {@link #called} give the same client with other manners: they share its connections, and closing
 * one of them closes all.
 */
public final class EtcdClient implements AutoCloseable {
    private final Calls calls;
    private final LeaseKeeper leases;

    EtcdClient(Calls calls) {
        this(calls, new LeaseKeeper(calls));
    }

    private EtcdClient(Calls calls, LeaseKeeper leases) {
        this.calls = calls;
        this.leases = leases;
    }

    /**
     * A client with the usual options. The first call connects.
     *
     * @param endpoints members of one cluster: {@code http://host:port}, {@code https://host:port}, {@code host:port}, or a socket in the
     *     file system, {@code unix://path} or {@code unixs://path}
     */
    public static EtcdClient of(String... endpoints) {
        return to(Arrays.asList(endpoints)).build();
    }

    /** A client with other options. */
    public static ClientBuilder to(List<String> endpoints) {
        return new ClientBuilder(endpoints);
    }

    /** This client, whose calls may take so long, all attempts together; zero for no limit. */
    public EtcdClient within(Duration time) {
        return new EtcdClient(calls.within(time), leases);
    }

    /** Returns a view that retries until its timeout, even if the client was built with {@code persistent(false)}. */
    public EtcdClient persistent() {
        return new EtcdClient(calls.persistent(), leases);
    }

    /**
     * This client, which asks one member only.
     *
     * @param endpoint as it was given when the client was made
     */
    public EtcdClient at(String endpoint) {
        return new EtcdClient(calls.at(endpoint), leases);
    }

    /**
     * This client for one write, which has a name. Kvorum carries a write out once, however often it comes under its name: also a later
     * process may send it again. A plain etcd knows no names.
     *
     * @param requestId up to 64 printable characters of ASCII, used for nothing else
     */
    public EtcdClient called(String requestId) {
        if (!RequestIds.usable(requestId)) {
            throw new IllegalArgumentException("a request id has 1 to 64 printable characters of ASCII");
        }
        return new EtcdClient(calls.called(requestId), leases);
    }

    /**
     * Begins to connect, and returns at once. For tools: while they make their first request, which loads many classes, the connection
     * comes about. Calls connect by themselves.
     */
    public void connect() {
        calls.connect();
    }

    /** Keys and values. */
    public KvCalls kv() {
        return new KvCalls(calls);
    }

    /** Leases. */
    public LeaseCalls lease() {
        return new LeaseCalls(calls);
    }

    /** Members. */
    public ClusterCalls cluster() {
        return new ClusterCalls(calls);
    }

    /** Users and roles. */
    public AuthCalls auth() {
        return new AuthCalls(calls);
    }

    /** What operators do. */
    public MaintenanceCalls maintenance() {
        return new MaintenanceCalls(calls);
    }

    /** Locks. */
    public LockCalls lock() {
        return new LockCalls(calls);
    }

    /** Elections. */
    public ElectionCalls election() {
        return new ElectionCalls(calls);
    }

    /** Calls by the name of their method. */
    public MethodCalls methods() {
        return new MethodCalls(calls);
    }

    /** Writes a key; gives the revision of the change. */
    public long put(String key, String value) {
        PutRequest request = PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setValue(ByteString.copyFromUtf8(value))
                .build();
        return kv().put(request).getHeader().getRevision();
    }

    /** The value of a key; empty if there is none. */
    public Optional<String> get(String key) {
        List<KeyValue> found = kv().range(RangeRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(key))
                        .build())
                .getKvsList();
        return found.isEmpty()
                ? Optional.empty()
                : Optional.of(found.get(0).getValue().toStringUtf8());
    }

    /**
     * Reads many keys as they are at one moment, in answers of a bounded number of rows.
     *
     * @param request its order must be that of the keys
     * @param rows in each page
     */
    public RangePages pages(RangeRequest request, int rows) {
        return new RangePages(kv(), request, rows);
    }

    /** Watches keys. Returns when the watch stands: what changes from then on is seen. */
    public Watcher watch(WatchCreateRequest request) {
        return new Watcher(calls, request);
    }

    /**
     * Watches keys on a thread of its own. What {@code changes} throws ends the watch.
     *
     * @param end hears once why the watch has ended, unless it was closed
     */
    public Watcher watch(
            WatchCreateRequest request, Consumer<? super WatchResponse> changes, Consumer<? super Throwable> end) {
        Watcher watcher = watch(request);
        watcher.deliver(changes, end);
        return watcher;
    }

    /** Returns an empty group of watches that share one stream. It connects at the first call of {@link WatchGroup#next}. */
    public WatchGroup watchGroup() {
        return new WatchGroup(calls);
    }

    /** Makes a lease, and renews it until it is closed. */
    public KeptLease keep(Duration timeToLive) {
        long asked = System.nanoTime();
        LeaseGrantResponse granted = lease().leaseGrant(LeaseGrantRequest.newBuilder()
                .setTTL(Math.max(1, timeToLive.toSeconds()))
                .build());
        return leases.keep(granted.getID(), asked, granted.getTTL(), renewal -> {});
    }

    /**
     * Renews an existing lease now, and then after each third of its TTL until the result is closed. If the lease does not exist, the
     * result is already {@link KeptLease#lost() lost}.
     *
     * @param renewals receives every response, including a last one with a TTL of 0: the first on the calling thread, the others on the
     *     thread that renews all leases, so it must not block. If it throws there, renewal stops and the lease is reported as lost
     */
    public KeptLease keep(long id, Consumer<? super LeaseKeepAliveResponse> renewals) {
        long asked = System.nanoTime();
        LeaseKeepAliveResponse first = lease().leaseKeepAlive(
                        LeaseKeepAliveRequest.newBuilder().setID(id).build());
        renewals.accept(first);
        return leases.keep(id, asked, first.getTTL(), renewals);
    }

    /** Ends all calls and watches. Leases expire within their time to live. Returns when no thread of the client is left. */
    @Override
    public void close() {
        leases.close();
        calls.close();
    }
}

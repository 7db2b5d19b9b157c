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
import io.kvorum.client.background.SharedObjects;
import io.kvorum.client.error.EtcdException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A client for etcd's v3 API. Calls block, and throw {@link EtcdException} if they fail. Thread-safe.
 *
 * <p>Methods such as {@link KvCalls#putAsync} return a future instead, with the same timeout and retries, and hold no thread while they
 * wait. They block only at the {@linkplain ClientBuilder#asyncBuffer limit of calls in progress}, and are applied in no particular order.
 * Cancelling the future cancels the call. Dependent stages run on shared callback threads, where they may block and use the client.
 *
 * <p>{@link #within}, {@link #persistent}, {@link #at}, {@link #called} and {@link #inNamespace} return views with different options. Views share the
 * client's connections, and closing any view closes the client and all other views.
 */
public final class EtcdClient implements AutoCloseable {
    private final Calls calls;
    private final SharedObjects shared;

    EtcdClient(Calls calls) {
        this.calls = calls;
        this.shared = calls.members.shared;
    }

    /**
     * Creates a client with the default options. It connects at its first call.
     *
     * @param endpoints members of one cluster: {@code http://host:port}, {@code https://host:port}, {@code host:port}, or a Unix
     *     domain socket as {@code unix://path} or {@code unixs://path}
     * @throws IllegalStateException if the protobuf-java on the class path is too old
     */
    public static EtcdClient of(String... endpoints) {
        return to(Arrays.asList(endpoints)).build();
    }

    /**
     * Returns a builder for a client of these endpoints, written as for {@link #of}.
     *
     * @throws IllegalStateException if the protobuf-java on the class path is too old
     */
    public static ClientBuilder to(List<String> endpoints) {
        return new ClientBuilder(endpoints);
    }

    /** Returns a view whose calls have this timeout, across all retries; zero for none. */
    public EtcdClient within(Duration time) {
        return new EtcdClient(calls.within(time));
    }

    /** Returns the timeout of this view's calls; zero for none. */
    public Duration timeout() {
        return calls.timeout();
    }

    /** Returns a view that retries until its timeout, even if the client was built with {@code persistent(false)}. */
    public EtcdClient persistent() {
        return new EtcdClient(calls.persistent());
    }

    /**
     * Returns a view that calls only one member.
     *
     * @param endpoint one of the client's endpoints, spelled the same way
     */
    public EtcdClient at(String endpoint) {
        return new EtcdClient(calls.at(endpoint));
    }

    /**
     * Returns a view for one write with this request id. Kvorum applies a write once, however often it is sent with the same id,
     * even by a later process, as long as the cluster remembers the id. etcd ignores the id.
     *
     * @param requestId 1 to 64 printable ASCII characters, unique to this write
     */
    public EtcdClient called(String requestId) {
        if (!RequestIds.usable(requestId)) {
            throw new IllegalArgumentException("a request id must have 1 to 64 printable ASCII characters");
        }
        return new EtcdClient(calls.called(requestId));
    }

    /**
     * Returns a view that puts a prefix before every key, lock name and election name, and removes it from responses. {@code Keys} and all
     * recipes on that view see only those keys. Namespaces nest. Leases, compaction, users and roles belong to the whole cluster.
     *
     * @param prefix not empty. End it with a separator, because the namespace {@code a} contains the keys of {@code ab}
     */
    public EtcdClient inNamespace(String prefix) {
        if (prefix.isEmpty()) {
            throw new IllegalArgumentException("an empty namespace would contain all keys; give it a prefix");
        }
        return new EtcdClient(calls.inNamespace(prefix));
    }

    /** Returns the whole prefix of this view's {@linkplain #inNamespace namespace}; empty if it has none. */
    public String namespace() {
        return calls.namespace();
    }

    /**
     * Starts connecting in the background. Optional: it lets a short-lived program connect while it loads the classes for its
     * first request.
     */
    public void connect() {
        calls.members.connect();
    }

    /**
     * Runs a blocking task on a thread of its own. Cancelling the future, or completing it with {@code orTimeout}, interrupts the task; if
     * the task still returns something {@link AutoCloseable}, that is closed. Closing the client makes the task's calls fail.
     */
    public <T> CompletableFuture<T> async(Callable<? extends T> task) {
        return AsyncTask.start(calls, task);
    }

    /**
     * Returns whether a call that failed this way may succeed later: an outage, a timeout, overload, an alarm, a learner, or a supplied
     * token or password that has expired, while this client is open. Whether it is safe to repeat a write is a separate question, which
     * {@link EtcdException#retry()} answers.
     */
    public boolean isTransient(EtcdException failure) {
        return !calls.isClosed() && calls.isTransient(failure);
    }

    /**
     * Returns whether a failure is {@linkplain #isTransient transient}, or may end when an operator corrects a permission, a password or a
     * proxy. Recipes that have been running wait for that.
     */
    public boolean isRepairable(EtcdException failure) {
        return !calls.isClosed() && calls.isRepairable(failure);
    }

    /** Passes a warning to the client's {@linkplain ClientBuilder#warnings listener}. For recipes, which work in the background. */
    public void warn(String warning) {
        calls.warn(warning);
    }

    /** Returns whether the client has been closed. */
    public boolean isClosed() {
        return calls.isClosed();
    }

    /**
     * Returns the one instance of a class that this client and all its views share, and creates it at the first call. Recipes use this
     * to share threads and streams. The client does not close the instance.
     *
     * @param factory must not block
     */
    public <T> T shared(Class<T> type, Supplier<? extends T> factory) {
        return shared.get(type, factory);
    }

    /** Returns the calls for keys and values. */
    public KvCalls kv() {
        return new KvCalls(calls);
    }

    /** Returns the calls for leases. */
    public LeaseCalls lease() {
        return new LeaseCalls(calls);
    }

    /** Returns the calls for membership. */
    public ClusterCalls cluster() {
        return new ClusterCalls(calls);
    }

    /** Returns the calls for users and roles. */
    public AuthCalls auth() {
        return new AuthCalls(calls);
    }

    /** Returns the calls for status, alarms, backups and defragmentation. */
    public MaintenanceCalls maintenance() {
        return new MaintenanceCalls(calls);
    }

    /** Returns the calls for distributed locks. */
    public LockCalls lock() {
        return new LockCalls(calls);
    }

    /** Returns the calls for leader election among clients. */
    public ElectionCalls election() {
        return new ElectionCalls(calls);
    }

    /** Returns the calls by gRPC method name. */
    public MethodCalls methods() {
        return new MethodCalls(calls);
    }

    /** Writes a key and value as UTF-8, and returns the revision of the write. */
    public long put(String key, String value) {
        PutRequest request = PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setValue(ByteString.copyFromUtf8(value))
                .build();
        return kv().put(request).getHeader().getRevision();
    }

    /** Returns the value of a key as UTF-8; empty if the key does not exist. */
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
     * Reads a range in pages, all at the same revision.
     *
     * @param request must sort by key in ascending order, which is the default; its limit is ignored
     * @param rows the maximum number of keys in a page
     */
    public RangePages pages(RangeRequest request, int rows) {
        return new RangePages(kv(), request, rows);
    }

    /** Starts a watch. Returns when the member has created it, so that every later change is delivered. */
    public Watcher watch(WatchCreateRequest request) {
        return new Watcher(calls, request);
    }

    /**
     * Starts a watch that passes its responses to {@code changes} in order, one at a time, on shared callback threads. It may block
     * and use the client. An exception from {@code changes} ends the watch.
     *
     * @param end called once with the reason if the watch ends without being closed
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

    /** Grants a lease and renews it until it is closed. The TTL is rounded down to whole seconds, and is at least 1. */
    public KeptLease keep(Duration timeToLive) {
        var sentAt = calls.settings.renewalClock().read();
        LeaseGrantResponse granted = lease().leaseGrant(LeaseGrantRequest.newBuilder()
                .setTTL(Math.max(1, timeToLive.toSeconds()))
                .build());
        return leases().keep(granted.getID(), sentAt, granted.getTTL(), renewal -> {});
    }

    /**
     * Renews an existing lease now, and then after each third of its TTL until the result is closed. If the lease does not exist, the
     * result is already {@link KeptLease#lost() lost}.
     *
     * @param renewals receives every response, including a last one with a TTL of 0: the first on the calling thread, the others on the
     *     thread that renews all leases, so it must not block. If it throws there, renewal stops and the lease is reported as lost
     */
    public KeptLease keep(long id, Consumer<? super LeaseKeepAliveResponse> renewals) {
        var sentAt = calls.settings.renewalClock().read();
        LeaseKeepAliveResponse first = lease().leaseKeepAlive(
                        LeaseKeepAliveRequest.newBuilder().setID(id).build());
        renewals.accept(first);
        return leases().keep(id, sentAt, first.getTTL(), renewals);
    }

    private LeaseKeeper leases() {
        return shared.get(LeaseKeeper.class, () -> new LeaseKeeper(calls, shared.scheduler()));
    }

    /** Cancels all calls and watches, stops renewing leases, and waits for the client's threads to exit. */
    @Override
    public void close() {
        close("the client was closed");
    }

    /** Like {@link #close()}, but current and later calls fail with this message. If the client is closed twice, the first one applies. */
    public void close(String reason) {
        // Disconnect first, so that background work finds the client closed when the scheduler wakes it. Join the
        // threads last, because they may be waiting for that work.
        calls.members.disconnect(reason);
        shared.close(reason);
        calls.members.join();
    }
}

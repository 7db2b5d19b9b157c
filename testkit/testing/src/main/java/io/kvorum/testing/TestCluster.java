package io.kvorum.testing;

import io.kvorum.api.etcdserverpb.MoveLeaderRequest;
import io.kvorum.client.ClientBuilder;
import io.kvorum.client.EtcdClient;
import io.kvorum.client.TlsOptions;
import io.kvorum.client.error.EtcdException;
import io.kvorum.tls.KeyPairFiles;
import io.kvorum.tls.SelfSignedCertificate;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A cluster of one to seven members, in this JVM or as child processes. Closing it stops all members and deletes their data, unless
 * {@link Builder#directory} was set. Thread-safe.
 */
public final class TestCluster implements AutoCloseable {
    private static final int SIZE_MAX = 7;

    /** A generous timeout, because test machines are sometimes busy. */
    private static final Duration AWAIT_TIMEOUT = Duration.ofSeconds(60);

    private static final List<String> SERVED_HOSTS = List.of("localhost", "127.0.0.1", "::1");

    private final List<TestMember> members;
    private final ClusterPlan plan;
    private final Faults network;
    private final ClusterDirectory directory;
    private final Optional<Path> certificate;
    private final Users users;
    private final Map<TestMember, EtcdClient> memberClients = new ConcurrentHashMap<>();
    private @Nullable EtcdClient client;

    private TestCluster(
            List<TestMember> members,
            ClusterPlan plan,
            ClusterDirectory directory,
            Optional<Path> certificate,
            Users users) {
        this.members = new CopyOnWriteArrayList<>(members);
        this.plan = plan;
        this.network = plan.network();
        this.directory = directory;
        this.certificate = certificate;
        this.users = users;
    }

    /**
     * Returns a builder. Members in this JVM keep their data in memory unless {@link Builder#directory} is set.
     *
     * @param size 1 to 7; three members tolerate one failure, and five tolerate two
     */
    public static Builder of(int size) {
        if (size < 1 || size > SIZE_MAX) {
            throw new IllegalArgumentException("a cluster must have 1 to " + SIZE_MAX + " members, not " + size);
        }
        return new Builder(size);
    }

    /** Returns all members, including stopped ones, in the order of their creation. */
    public List<TestMember> members() {
        return List.copyOf(members);
    }

    /** Returns all members except one, including stopped ones. */
    public List<TestMember> othersThan(TestMember member) {
        return members.stream().filter(other -> !other.equals(member)).toList();
    }

    /** Returns a member by its position in {@link #members}, from 1. */
    public TestMember member(int number) {
        return members.get(number - 1);
    }

    /** Returns the client URLs of all members, separated by commas. */
    public String endpoints() {
        return members.stream().map(TestMember::endpoint).collect(Collectors.joining(","));
    }

    /** Returns the names and peer URLs of all {@link #members}, as {@code --initial-cluster} takes them. */
    public String initialCluster() {
        return ClusterPlan.initialCluster(members);
    }

    /**
     * Creates a member and appends it to {@link #members}, without starting it or changing the cluster's membership. Add its
     * {@link TestMember#peerUrl} with a client, and then call {@link #join}.
     *
     * @param flags for all of its starts, in addition to the cluster's settings
     * @throws IllegalArgumentException if a member has this name
     * @throws UnsupportedOperationException if the members run in this JVM
     */
    public synchronized TestMember newMember(String name, String... flags) {
        if (members.stream().anyMatch(member -> member.name().equals(name))) {
            throw new IllegalArgumentException("the cluster already has a member named " + name);
        }
        TestMember member = plan.process(name, List.of(flags));
        if (!users.isEmpty()) {
            member.askAs(() -> clientOf(member));
        }
        members.add(member);
        return member;
    }

    /**
     * {@linkplain TestMember#launch Launches} a member as one that joins the existing cluster of all {@link #members}.
     *
     * @param flags for this start only
     */
    public void join(TestMember member, String... flags) {
        List<String> all =
                new ArrayList<>(List.of("--initial-cluster=" + initialCluster(), "--initial-cluster-state=existing"));
        all.addAll(List.of(flags));
        member.launch(all.toArray(String[]::new));
    }

    /** Kills a member and removes it from {@link #members}. Its files are kept, and the cluster's membership does not change. */
    public void discard(TestMember member) {
        members.remove(member);
        member.close();
    }

    /** Returns the PEM file of the certificate that clients must trust; empty unless {@link Builder#tls} was called. */
    public Optional<Path> certificate() {
        return certificate;
    }

    /**
     * Returns a client for the members that exist at the first call, logged in as root if authentication is enabled. It is closed with
     * the cluster.
     */
    public synchronized EtcdClient client() {
        if (client == null) {
            client = newClient(members);
        }
        return client;
    }

    /** Returns the password of {@code root}; empty if authentication is disabled. */
    public Optional<String> rootPassword() {
        return users.rootPassword();
    }

    /** Puts a value as root. The request goes to the {@link #leader}, so partitioned or paused members do not affect it. */
    public void put(String key, String value) {
        leaderClient().put(key, value);
    }

    /** Reads the value of a key from the {@link #leader}; empty if the key does not exist. */
    public Optional<String> get(String key) {
        return leaderClient().get(key);
    }

    private EtcdClient leaderClient() {
        return clientOf(leader());
    }

    private EtcdClient clientOf(TestMember member) {
        return memberClients.computeIfAbsent(member, absent -> newClient(List.of(member)));
    }

    private EtcdClient newClient(List<TestMember> targets) {
        ClientBuilder builder = EtcdClient.to(
                        targets.stream().map(TestMember::endpoint).toList())
                .timeout(AWAIT_TIMEOUT);
        certificate.ifPresent(file -> builder.tls(TlsOptions.usual().withAuthorities(file)));
        users.rootPassword().ifPresent(password -> builder.user("root", password));
        return builder.build();
    }

    /**
     * Returns the leader. Blocks until exactly one running, unpartitioned member is the leader.
     *
     * @throws AssertionError if there is none within a minute; the message has the {@link #logs}
     */
    public TestMember leader() {
        return leaderAmong(members);
    }

    /** Same as {@link #leader}, but asks only these members. */
    public TestMember leaderAmong(List<TestMember> candidates) {
        return await("one leader among " + candidates, () -> {
            List<TestMember> leading = candidates.stream()
                    .filter(member -> !network.isIsolated(member.name()))
                    .filter(TestMember::leads)
                    .toList();
            return leading.size() == 1 ? Optional.of(leading.get(0)) : Optional.empty();
        });
    }

    /**
     * Transfers leadership to a member, and blocks until it is the leader.
     *
     * @throws AssertionError if it is not the leader within a minute
     */
    public void transferLeadership(TestMember target) {
        MoveLeaderRequest request = MoveLeaderRequest.newBuilder()
                .setTargetID(target.awaitStatus().getHeader().getMemberId())
                .build();
        Await.until(AWAIT_TIMEOUT, () -> "the leadership of " + target.name() + "\n" + logs(), () -> {
            try {
                if (!target.leads()) {
                    leaderClient().maintenance().moveLeader(request);
                }
                return target.leads();
            } catch (EtcdException leaderChanged) {
                return false;
            }
        });
    }

    /**
     * Blocks until all running members follow the same leader in the same term. Call it after {@link #heal()} or a
     * restart: until the members agree, requests can fail with transient errors such as {@code leader changed}.
     *
     * @throws AssertionError if they do not agree within a minute
     */
    public void awaitAgreement() {
        await("one leader that all follow", () -> {
            Set<String> views = new HashSet<>();
            for (TestMember member : members) {
                if (member.isRunning()) {
                    views.add(member.status()
                            .filter(status -> status.getLeader() != 0)
                            .map(status -> status.getLeader() + "@" + status.getRaftTerm())
                            .orElse(""));
                }
            }
            return views.size() == 1 && !views.contains("") ? Optional.of(true) : Optional.empty();
        });
    }

    private <T> T await(String what, Supplier<Optional<T>> probe) {
        return Await.answer(AWAIT_TIMEOUT, () -> what + "\n" + logs(), probe);
    }

    /** Describes all members for a failure message, with the last lines of output of those that are processes. */
    public String logs() {
        return members.stream().map(member -> "--- " + member.report()).collect(Collectors.joining("\n"));
    }

    /** Returns a running member that is not the leader. */
    public TestMember follower() {
        TestMember leader = leader();
        return members.stream()
                .filter(member -> member != leader && member.isRunning())
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("only the leader is running: " + members));
    }

    /**
     * Drops all messages between two members, in both directions, until {@link #heal()}.
     *
     * @throws UnsupportedOperationException if the members are processes and the system is not Linux
     */
    public void cut(TestMember one, TestMember other) {
        network.cut(one.name(), other.name());
    }

    /**
     * Delays the peer messages to and from a member, until {@link #heal()}. In this JVM, peer calls and snapshots are not delayed.
     *
     * @throws UnsupportedOperationException if the members are processes and the system is not Linux
     */
    public void delay(TestMember member, Duration delay) {
        network.delay(member.name(), delay);
    }

    /**
     * Returns the number of data chunks and connection attempts that network faults have dropped, so that a test can check that its fault
     * took effect.
     *
     * @throws UnsupportedOperationException if the members run in this JVM
     */
    public long droppedChunks() {
        return members.stream()
                .mapToLong(member -> member.asProcess().droppedChunks())
                .sum();
    }

    /** Removes all injected network and disk faults. */
    public void heal() {
        network.heal();
        members.forEach(TestMember::mendDisk);
    }

    /**
     * Advances the clock of all members. Leases whose TTL has passed expire.
     *
     * @throws UnsupportedOperationException if the members are processes
     */
    public void forward(Duration by) {
        if (members.get(0).isProcess()) {
            throw new UnsupportedOperationException("the clock of child processes cannot be advanced");
        }
        plan.clock().forward(by);
    }

    /** Stops all members. Idempotent. */
    @Override
    public synchronized void close() {
        memberClients.values().forEach(EtcdClient::close);
        if (client != null) {
            client.close();
        }
        heal();
        members.forEach(TestMember::close);
        directory.release();
    }

    /** Configures a cluster. Not thread-safe. Each {@link #start} creates a new cluster. */
    public static final class Builder {
        private final int size;
        private final Map<String, String> settings = new LinkedHashMap<>();
        private final Map<Integer, List<String>> flags = new HashMap<>();
        private List<String> program = List.of();
        private Function<List<String>, Map<String, String>> environment = serverFlags -> Map.of();
        private final Users users = new Users();
        private @Nullable Path directory;
        private boolean tls;

        private Builder(int size) {
            this.size = size;
        }

        /**
         * Stores each member's data in a subdirectory of this directory, with the production write-ahead log and storage. The data is kept
         * when the cluster is closed, and a later cluster of the same size reuses it. If the data has users, call {@link #user} again, with
         * the same password for {@code root}: new users are added, and stored users keep their passwords and permissions.
         */
        public Builder directory(Path newDirectory) {
            directory = newDirectory;
            return this;
        }

        /**
         * Requires TLS for clients, with a generated certificate for {@code localhost} and its addresses. Clients must trust
         * {@link TestCluster#certificate}.
         */
        public Builder tls() {
            tls = true;
            return this;
        }

        /** Adds a user who can read and write all keys. Adding a user enables authentication. */
        public Builder user(String name, String password) {
            return user(name, password, "");
        }

        /**
         * Adds a user who can read and write the keys with a prefix. The user {@code root} is always created; its password is {@code root}
         * unless it is added explicitly.
         */
        public Builder user(String name, String password, String prefix) {
            users.add(name, password, prefix);
            settings.putIfAbsent("bcrypt-cost", "4"); // the minimum: test passwords need no slow hash
            return this;
        }

        /** Sets a server setting for all members. The name is that of the flag, without the leading dashes. */
        public Builder setting(String name, String value) {
            settings.put(name, value);
            return this;
        }

        /**
         * Sets the flags of one member, such as {@code --storage=rocksdb}. They override the cluster's settings. The members must be
         * processes.
         *
         * @param member its number, from 1
         */
        public Builder flags(int member, String... memberFlags) {
            if (member < 1 || member > size) {
                throw new IllegalArgumentException("the cluster has members 1 to " + size + ", not " + member);
            }
            flags.put(member, List.of(memberFlags));
            return this;
        }

        /** Sets a function that is given the flags of each start of a member's process, and returns additional environment variables. */
        public Builder environment(Function<List<String>, Map<String, String>> variables) {
            environment = variables;
            return this;
        }

        /**
         * Runs each member as a child process with this JVM's Java and class path. The members store their data on disk, and exit when this
         * JVM does.
         */
        public Builder processes() {
            program = ChildProcess.server();
            return this;
        }

        /**
         * Runs each member as a process of this program, such as {@code bin/kvorum} of an unpacked archive with plug-ins. These members
         * keep running if this JVM is killed with SIGKILL.
         */
        public Builder program(Path executable) {
            program = List.of(executable.toAbsolutePath().toString());
            return this;
        }

        /**
         * Starts all members in parallel and blocks until they are ready.
         *
         * @throws RuntimeException if a member cannot start; the others are stopped
         */
        public TestCluster start() {
            ClusterDirectory home = ClusterDirectory.of(directory);
            List<TestMember> members = new ArrayList<>();
            try {
                Map<String, String> all = new LinkedHashMap<>(settings);
                Optional<Path> certificate =
                        tls ? Optional.of(certificate(home.path().resolve("tls"), all)) : Optional.empty();
                ClusterPlan plan = new ClusterPlan(
                        home, all, new ClusterPlan.Program(program, environment), certificate, users.rootPassword());
                for (int number = 1; number <= size; number++) {
                    members.add(plan.founder("n" + number, flags.getOrDefault(number, List.of())));
                }
                TestCluster cluster = new TestCluster(members, plan, home, certificate, users);
                cluster.start();
                cluster.enableUsers();
                return cluster;
            } catch (RuntimeException | Error failure) {
                members.forEach(TestMember::close);
                home.release();
                throw failure;
            }
        }

        /** Returns the certificate that the settings name, or generates one and adds it to them. */
        private static Path certificate(Path directory, Map<String, String> settings) {
            if (settings.containsKey("cert-file")) {
                return Path.of(settings.get("cert-file"));
            }
            KeyPairFiles files = SelfSignedCertificate.verifiableIn(directory, "cert-file", SERVED_HOSTS, 1);
            settings.put("cert-file", files.certificate().path().toString());
            settings.put("key-file", files.key().path().toString());
            return files.certificate().path();
        }
    }

    private void enableUsers() {
        if (!users.isEmpty()) {
            // Authentication may be enabled in a reused directory. Until it is, the client sends no token.
            try (EtcdClient root = newClient(members)) {
                users.enable(root);
            }
            members.forEach(member -> member.askAs(this::client));
        }
    }

    /** Starts all stopped members and blocks until they are ready. They start in parallel, because each waits for a quorum. */
    public void start() {
        CompletableFuture<?>[] starts = members.stream()
                .map(member -> CompletableFuture.runAsync(
                        member::start, task -> new Thread(task, "start-" + member.name()).start()))
                .toArray(CompletableFuture[]::new);
        try {
            CompletableFuture.allOf(starts).join();
        } catch (CompletionException failure) {
            if (failure.getCause() instanceof RuntimeException cause) {
                throw cause;
            }
            throw failure;
        }
    }
}

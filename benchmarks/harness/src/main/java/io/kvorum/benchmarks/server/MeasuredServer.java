package io.kvorum.benchmarks.server;

import com.google.common.base.Preconditions;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.grpc.ClientInterceptor;
import io.kvorum.api.etcdserverpb.StatusResponse;
import io.kvorum.benchmarks.load.ClientAddress;
import io.kvorum.benchmarks.load.Driver;
import io.kvorum.benchmarks.load.LoadConnections;
import io.kvorum.benchmarks.load.LoadUser;
import io.kvorum.benchmarks.load.Measurement;
import io.kvorum.benchmarks.load.Workload;
import io.kvorum.benchmarks.usage.ProcessUsage;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A server of this comparison, of one or more members, on loopback ports and directories of its own. */
public final class MeasuredServer implements Named, Closeable {
    private static final long ANSWER_SECONDS_MAX = 300;
    private static final long PROBE_MILLIS = 10;

    private final String name;
    private final List<MeasuredMember> members;
    private final Path directory;
    private ClientInterceptor[] users = {};

    MeasuredServer(String name, List<MeasuredMember> members, Path directory) {
        this.name = name;
        this.members = members;
        this.directory = directory;
    }

    /** Starts all members and returns at once. */
    public void launch() {
        // A signal must leave neither servers nor a copy of the user's data behind.
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            members.forEach(MeasuredMember::retire);
            close();
        }));
        members.forEach(MeasuredMember::start);
    }

    @Override
    public String name() {
        return name;
    }

    /** The members, in an order of their own. */
    public List<MeasuredMember> members() {
        return members;
    }

    public List<ClientAddress> addresses() {
        return members.stream().map(MeasuredMember::address).toList();
    }

    /** The first member that is not this one. */
    public MeasuredMember otherThan(MeasuredMember excluded) {
        return members.get(members.get(0) == excluded ? 1 : 0);
    }

    /** The client addresses of all members except one. */
    public List<ClientAddress> addressesExcept(MeasuredMember excluded) {
        return members.stream()
                .filter(member -> member != excluded)
                .map(MeasuredMember::address)
                .toList();
    }

    /** Processes that live now. */
    public List<Long> pids() {
        return members.stream()
                .filter(MeasuredMember::isAlive)
                .map(MeasuredMember::pid)
                .toList();
    }

    /** Switches users on; whoever {@link #connect connects} from now on is one. Once, and of one member only. */
    public void switchUsersOn() {
        users = new ClientInterceptor[] {LoadUser.switchOn(members.get(0).address())};
    }

    /** Connections spread over all members, the first to the leader. */
    public LoadConnections connect(int count) {
        return new LoadConnections(leaderFirst(), count, users);
    }

    /** Connections to the leader alone. */
    public LoadConnections connectToLeader(int count) {
        return new LoadConnections(leaderFirst().subList(0, 1), count, users);
    }

    /** Runs a workload on new connections until it has made {@code count} calls or {@code secondsMax} have elapsed. */
    public Measurement drive(Workload workload, long count, double secondsMax) throws InterruptedException {
        try (LoadConnections connections = connect(workload.connections())) {
            return new Driver(connections, pids()).closedLoop(workload, count, secondsMax);
        }
    }

    private List<ClientAddress> leaderFirst() {
        if (members.size() == 1) {
            return addresses();
        }
        MeasuredMember leader = awaitLeader();
        return Stream.concat(Stream.of(leader.address()), addressesExcept(leader).stream())
                .toList();
    }

    /** The leader, once every living member knows it. */
    public MeasuredMember awaitLeader() {
        long giveUp = System.nanoTime() + TimeUnit.SECONDS.toNanos(ANSWER_SECONDS_MAX);
        while (System.nanoTime() < giveUp) {
            Optional<MeasuredMember> leader = agreedLeader();
            if (leader.isPresent()) {
                return leader.get();
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
        }
        throw new IllegalStateException(name + " has no leader that all members know");
    }

    private Optional<MeasuredMember> agreedLeader() {
        Set<Long> named = new HashSet<>();
        MeasuredMember leader = null;
        for (MeasuredMember member : members) {
            if (member.isAlive()) {
                StatusResponse status = member.status().orElse(StatusResponse.getDefaultInstance());
                named.add(status.getLeader());
                leader = status.getLeader() == status.getHeader().getMemberId() ? member : leader;
            }
        }
        return named.size() == 1 && !named.contains(0L) ? Optional.ofNullable(leader) : Optional.empty();
    }

    /** Contains the members' directories, and is deleted with them. */
    public Path directory() {
        return directory;
    }

    /** What the files of all members take on the disk. */
    public long diskBytes() {
        return DiskShares.bytes(directory);
    }

    /** The bytes that the running members have written to disk; 0 if the system does not report them. */
    public long writtenBytes() {
        return ProcessUsage.HAS_PROC
                ? pids().stream().mapToLong(ProcessUsage::writtenBytes).sum()
                : 0;
    }

    /** Kills or stops the first member and starts it again. Returns the time from the signal to its first linearizable read. */
    public double secondsToRestart(boolean kill) throws InterruptedException {
        return secondsToRestart(members.get(0), kill);
    }

    /** The same for any member. */
    public double secondsToRestart(MeasuredMember member, boolean kill) throws InterruptedException {
        long signalled = System.nanoTime();
        member.stop(kill);
        member.start();
        awaitRead(member);
        return (System.nanoTime() - signalled) / 1e9;
    }

    /** Waits until a member answers a put; if it ends or takes too long, all members are ended. */
    public void awaitAnswer(MeasuredMember member) {
        awaitAnswer(member, Workload.rangeFill());
    }

    /** Waits until a member answers a linearizable read: it has caught up then. */
    public void awaitRead(MeasuredMember member) {
        awaitAnswer(member, Workload.gets(false, 1, 1));
    }

    private void awaitAnswer(MeasuredMember member, Workload probe) {
        if (!member.await(
                client -> client.call(probe.method(), probe.request().apply(0)) != null,
                PROBE_MILLIS,
                ANSWER_SECONDS_MAX)) {
            IllegalStateException failure = failure(name + " does not answer", null);
            members.forEach(MeasuredMember::kill);
            throw failure;
        }
    }

    /** Runs a workload, which all members must survive. The message of a failure has one line, followed by {@link #logEnds}. */
    public <T> T supervise(Callable<T> workload) throws InterruptedException {
        try {
            T result = workload.call();
            Preconditions.checkState(pids().size() == members.size(), "not all members survived the workload");
            return result;
        } catch (InterruptedException interrupted) {
            throw interrupted;
        } catch (Exception failure) {
            throw failure(Objects.requireNonNullElse(failure.getMessage(), failure.toString()), failure);
        }
    }

    private IllegalStateException failure(String symptom, Exception cause) {
        // A dying process closes its connections before its exit is reported.
        CompletableFuture.anyOf(members.stream().map(MeasuredMember::onExit).toArray(CompletableFuture<?>[]::new))
                .completeOnTimeout(null, 2, TimeUnit.SECONDS)
                .join();
        String exits = members.stream()
                .filter(member -> !member.isAlive())
                .map(member -> "; " + member.exitReason())
                .findFirst()
                .orElse("");
        String firstLine = symptom.lines().findFirst().orElse("");
        return new IllegalStateException(
                firstLine + exits + symptom.substring(firstLine.length()) + "\n" + logEnds(), cause);
    }

    public String logEnds() {
        return members.stream().map(MeasuredMember::logEnd).collect(Collectors.joining("\n"));
    }

    @Override
    public void close() {
        try {
            for (MeasuredMember member : members) {
                member.stop(false);
            }
            synchronized (this) {
                if (Files.exists(directory)) {
                    MoreFiles.deleteRecursively(directory, RecursiveDeleteOption.ALLOW_INSECURE);
                }
            }
        } catch (IOException left) {
            throw new UncheckedIOException("cannot remove " + directory, left);
        } catch (InterruptedException interrupted) {
            members.forEach(MeasuredMember::kill);
            Thread.currentThread().interrupt();
        }
    }
}

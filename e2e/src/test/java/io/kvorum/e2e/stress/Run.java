package io.kvorum.e2e.stress;

import static io.kvorum.e2e.stress.Conditions.MIB;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.kvorum.api.etcdserverpb.CompactionRequest;
import io.kvorum.api.etcdserverpb.LeaseLeasesRequest;
import io.kvorum.e2e.fixtures.ManyKeys;
import io.kvorum.testing.Await;
import io.kvorum.testing.TestMember;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One seed on running members: presses on a limit, lets go, waits for calm, and asks the promises. */
final class Run implements AutoCloseable {
    /** For everything that must happen. It is generous, because the machine may be busy. */
    static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** Longer than any run. */
    static final int LONG_LEASE_SECONDS = 7_200;

    private record Promise(String text, Consumer<Run> check) {}

    private static final List<Promise> PROMISES = List.of(
            new Promise("no member exits or hangs", Run::work),
            new Promise("acknowledged writes stay", ServicePromises::writesStay),
            new Promise("members agree", ServicePromises::membersAgree),
            new Promise("watchers miss nothing", ServicePromises::watchersMissNothing),
            new Promise("holders never overlap", ServicePromises::holdersNeverOverlap),
            new Promise("a modest client is served", ServicePromises::modestClientIsServed),
            new Promise("history stays unless its removal helps", SpacePromises::usefulHistoryStays),
            new Promise("costs level off", SpacePromises::costsLevelOff),
            new Promise("the size in use is true", SpacePromises::sizeInUseIsTrue),
            new Promise("writes resume after a deletion", SpacePromises::writesResume),
            new Promise("deleted data makes room", SpacePromises::deletedDataMakesRoom),
            new Promise("no member exits or hangs", ServicePromises::membersSurvive));

    final Conditions conditions;
    final Members members;
    final Records records;
    final Draw draw;
    /** The connection with which the run itself prepares and inspects the store. */
    final Connection operator;

    long preparedBytes;
    Optional<SpacePromises.Costs> youngCosts = Optional.empty();

    private final List<Client> clients = new ArrayList<>();

    Run(Conditions conditions, Members members, Records records) {
        this.conditions = conditions;
        this.members = members;
        this.records = records;
        draw = new Draw(~conditions.seed());
        operator = new Connection(members, members.present(), false);
    }

    /** Returns the broken promises, with the facts. Only a run that has got past the first one can be asked the others. */
    List<String> perform() {
        List<String> broken = new ArrayList<>();
        for (Promise promise : PROMISES) {
            note("checking that " + promise.text());
            try {
                promise.check().accept(this);
            } catch (AssertionError facts) {
                broken.add("broken promise, " + promise.text() + ": "
                        + facts.toString().replaceAll("\\s+", " "));
                if (promise.equals(PROMISES.get(0))) {
                    break;
                }
            }
        }
        return broken;
    }

    private void work() {
        members.present().forEach(members::id);
        prepare(new ManyKeys("resident/")::key, 0, conditions.data().residents());
        for (int next = 0, count = 1; conditions.data().ballast() && count > 0; next += count) {
            Members.Metrics now = members.metrics(members.present().get(0));
            double missing = 0.96 * now.of("kvorum_state_memory_limit_bytes") - now.of("kvorum_state_memory_bytes");
            // Such a key takes about 4 KiB, and twice that with the memory storage.
            count = (int) (missing / 10_000) / 50 * 50;
            prepare(number -> Data.BALLAST.from().concat(Data.noise(number, 4_000)), next, count);
        }
        if (conditions.limit() == Limit.AGE) {
            age();
        } else {
            press();
        }
        ServicePromises.membersSurvive(this);
    }

    private void prepare(IntFunction<ByteString> key, int first, int count) {
        for (int i = 0; i < count / 50; i++) {
            int next = first + 50 * i;
            operator.insist(connection -> connection.put(next, 50, key, number -> ByteString.EMPTY, 0));
            preparedBytes += 50L * (key.apply(next).size() - 8);
        }
    }

    private void press() {
        ModestClient modest = new ModestClient(this);
        long left = (long) conditions.machine().leftMib() * MIB;
        members.smallDisks.values().forEach(disk -> disk.occupy(disk.freeBytes() - left));
        startClients(modest);
        Limit limit = conditions.limit();
        observe(Duration.ofSeconds(limit.isSpace() ? 12 : 0), () -> records.reached.contains(limit));
        Duration stay = Duration.ofSeconds(conditions.seconds())
                .dividedBy(conditions.accidents().size() + 1);
        observe(stay, () -> false);
        for (Accident accident : conditions.accidents()) {
            accident.happen(this, draw.split());
            observe(stay, () -> false);
        }
        // An outage must have the time to show while its cause lasts.
        int rounds = modest.rounds.get();
        Duration longest = TIMEOUT.plusSeconds(ServicePromises.OUTAGE_SECONDS_MAX);
        observe(longest, () -> modest.rounds.get() > rounds || !members.hasHealthyMajority());
        members.makeRoom();
        letGo();
    }

    /** Each round has new clients, writes 14 MiB, and ends with a compaction. A slow machine gives up after five minutes. */
    private void age() {
        long end = System.nanoTime() + Duration.ofMinutes(5).toNanos();
        for (int round = 1; round <= 30; round++) {
            long goal = records.putsAcknowledged.get()
                    + 14L * MIB / conditions.data().rowBytes();
            startClients(new ModestClient(this));
            observe(TIMEOUT, () -> records.putsAcknowledged.get() >= goal);
            letGo();
            compact();
            youngCosts = round == 2 ? Optional.of(SpacePromises.Costs.of(this)) : youngCosts;
            if (System.nanoTime() > end) {
                return;
            }
        }
        records.reached.add(Limit.AGE);
    }

    private void startClients(ModestClient modest) {
        note("the clients start");
        clients.add(new Client(this, "MODEST", modest));
        conditions.clients().forEach((kind, count) -> {
            IntStream.range(0, count).forEach(i -> clients.add(new Client(this, kind.name(), kind.step())));
            // The writers come first. The others need data, and may starve them.
            BooleanSupplier filled =
                    () -> records.putsAcknowledged.get() >= conditions.data().keys();
            observe(
                    Duration.ofSeconds(kind == ClientKind.WRITER && conditions.limit() == Limit.CLIENT_MEMORY ? 30 : 0),
                    filled);
        });
    }

    /** Lets the clients work for this long, or until the condition holds, and notes the limits that the members reach. */
    private void observe(Duration longest, BooleanSupplier enough) {
        long end = System.nanoTime() + longest.toNanos();
        while (System.nanoTime() < end && !Await.holdsWithin(Duration.ofMillis(500), enough)) {
            members.requireAlive();
            for (TestMember member : members.present()) {
                Members.Metrics now = members.metrics(member);
                Stream.of(Limit.values()).filter(limit -> limit.isShownBy(now)).forEach(records.reached::add);
            }
        }
    }

    /** Stops the clients, the fast watchers only when they have caught up, and revokes their leases. */
    private void letGo() {
        note("the clients stop after " + records.putsAcknowledged + " puts");
        clients.stream().filter(client -> !lags(client, Long.MAX_VALUE)).forEach(Client::stop);
        long revision = operator.insist(Connection::revision);
        BooleanSupplier caughtUp = () -> clients.stream().noneMatch(client -> lags(client, revision));
        observe(TIMEOUT, caughtUp);
        if (!caughtUp.getAsBoolean()) {
            records.watchGaps.add(new Records.WatchGap(0, "silence before revision " + revision, 0));
        }
        clients.forEach(Client::stop);
        clients.clear();
        Await.until(TIMEOUT, () -> "all leases are revoked", () -> {
            var all = operator.insist(
                    connection -> connection.leases().leaseLeases(LeaseLeasesRequest.getDefaultInstance()));
            all.getLeasesList().forEach(lease -> operator.attempt(() -> operator.revoke(lease.getID())));
            return all.getLeasesCount() == 0;
        });
    }

    private static boolean lags(Client client, long revision) {
        return client.step instanceof Watcher watcher && !watcher.slow && watcher.position < revision;
    }

    void atEachMember(Consumer<Connection> action) {
        for (TestMember member : members.present()) {
            try (Connection connection = new Connection(members, List.of(member), false)) {
                action.accept(connection);
            }
        }
    }

    void delete(ManyKeys keys) {
        operator.insist(
                connection -> connection.kv().deleteRange(keys.deletion().build()));
    }

    /** Removes all history. A repeated compaction that finds its revision compacted has finished, as the manual says. */
    void compact() {
        var request =
                CompactionRequest.newBuilder().setPhysical(true).setRevision(operator.insist(Connection::revision));
        Await.until(TIMEOUT, () -> "a compaction", () -> {
            Status status = operator.attempt(() -> operator.kv().compact(request.build()));
            return status.isOk() || status.getCode() == Status.Code.OUT_OF_RANGE;
        });
    }

    /** Returns the number of keys that the writers may have put. */
    int keys() {
        return conditions.data().inserts()
                ? (int) records.putsSent.get()
                : conditions.data().keys();
    }

    /** Returns the last revision of each of those keys, or 0 if it does not exist. It checks the values of the first few. */
    long[] modRevisions(Connection connection) {
        Data data = conditions.data();
        long[] revisions = new long[keys()];
        for (int first = 0, end; first < revisions.length; first = end) {
            end = Math.min(revisions.length, first + 1 + MIB / (first == 0 ? data.rowBytes() : 64 + data.keyPadding()));
            var range = Data.WRITTEN
                    .range()
                    .setKey(data.key(first))
                    .setRangeEnd(data.key(end))
                    .setKeysOnly(first > 0);
            for (var row : connection
                    .insist(member -> member.kv().range(range.build()))
                    .getKvsList()) {
                int key = Data.numberOf(row.getKey());
                assertThat(first > 0 || row.getValue().equals(data.value(key)))
                        .as("value %d is intact", key)
                        .isTrue();
                revisions[key] = row.getModRevision();
            }
        }
        return revisions;
    }

    void note(String event) {
        records.diary.add(Instant.now() + " " + event);
    }

    @Override
    public void close() {
        operator.close();
        clients.forEach(Client::stop);
    }
}

package io.kvorum.simulation.invariant;

import io.kvorum.api.authpb.Permission;
import io.kvorum.simulation.history.Access;
import io.kvorum.simulation.history.AccessRules;
import io.kvorum.simulation.history.TrueChange;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.state.schema.EngineRows;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Who might have which keys when, as each member writes it into its storage. Users and keys stand in one batch, so that it is
 * known by which users and roles a write had to be judged, but for changes that came in the same batch.
 */
public final class AccessHistory {
    private final LongSupplier clock;
    private final Map<MemberId, Past> members = new HashMap<>();
    // Those that were in force one after the other in the batch that wrote the revision
    private final Map<Long, List<AccessRules>> byRevision = new HashMap<>();
    // Each was the newest that any member had
    private final List<Moment> newest = new ArrayList<>();
    private boolean everEnabled;

    /** @param since virtual nanoseconds */
    private record Moment(long since, AccessRules rules) {}

    /** The rules of one member, one after the other, over all its lives. */
    private static final class Past {
        private final List<Moment> moments = new ArrayList<>();
        private Map<Bytes, Bytes> rows = Map.of();

        /** @param value null for a deletion */
        void change(Bytes key, Bytes value) {
            if (value == null) {
                rows.remove(key);
            } else {
                rows.put(key, value);
            }
        }

        AccessRules present() {
            return moments.get(moments.size() - 1).rules();
        }
    }

    AccessHistory(LongSupplier clock) {
        this.clock = clock;
    }

    /** A member has rows of users that did not come in batches: it has opened its storage, or taken over a snapshot. */
    void opened(MemberId member, Map<Bytes, Bytes> rows) {
        Past past = members.computeIfAbsent(member, absent -> new Past());
        past.rows = new HashMap<>(rows);
        change(past);
    }

    /** A batch of a member: first what its entries changed of the users, then their keys. */
    void wrote(MemberId member, WriteBatch batch) {
        Past past = members.get(member);
        List<AccessRules> meanwhile = new ArrayList<>(List.of(past.present()));
        for (int i = 0; i < batch.size(); i++) {
            Bytes key = batch.key(i);
            if (batch.keyspace(i).equals(EngineRows.USERS)) {
                past.change(key, batch.value(i));
                // This row is the last one of every change.
                if (key.get(0) == EngineRows.USER_SWITCH) {
                    change(past);
                    meanwhile.add(past.present());
                }
            } else if (everEnabled && batch.keyspace(i).equals(EngineRows.KEYS) && batch.value(i) != null) {
                // Members make batches of other sizes: the smallest one says most.
                byRevision.merge(
                        key.toByteBuffer().getLong(),
                        meanwhile,
                        (known, added) -> known.size() <= added.size() ? known : added);
            }
        }
    }

    private void change(Past past) {
        AccessRules rules = new AccessRules(past.rows);
        past.moments.add(new Moment(clock.getAsLong(), rules));
        everEnabled |= rules.isEnabled();
        if (newest.isEmpty() || rules.isNewerThan(newest.get(newest.size() - 1).rules())) {
            newest.add(new Moment(clock.getAsLong(), rules));
        }
    }

    /** What others knew beyond this member is lost, and may be; so is what came after a revision. */
    void goOnWith(MemberId survivor, long revision) {
        byRevision.keySet().removeIf(written -> written > revision);
        newest.add(new Moment(clock.getAsLong(), members.get(survivor).present()));
    }

    /** The rules that a member has now. */
    public AccessRules present(MemberId member) {
        return members.get(member).present();
    }

    /**
     * Looks for writes that were carried out although their users might not write the key at that place of the history.
     *
     * @param writers users by the values that they tried to write
     */
    public List<String> judgeWrites(List<TrueChange> truth, Map<String, String> writers) {
        List<String> violations = new ArrayList<>();
        for (TrueChange change : truth) {
            String user = change.value() == null ? null : writers.get(change.value());
            List<AccessRules> rules = byRevision.getOrDefault(change.revision(), List.of(AccessRules.NONE));
            if (user != null && rules.stream().noneMatch(one -> one.allow(user, Permission.Type.WRITE, change.key()))) {
                violations.add(
                        change + " was written by " + user + ", who had no write permission for this key at that time");
            }
        }
        return violations;
    }

    /** Looks for keys that a member let a user have although he might not at any time from his question to the answer. */
    public List<String> judge(List<Access> accesses) {
        List<String> violations = new ArrayList<>();
        for (Access access : accesses) {
            if (everEnabled && !wasAllowed(access)) {
                violations.add(access + " was not allowed by any permissions that the member had during the request");
            }
        }
        return violations;
    }

    private boolean wasAllowed(Access access) {
        AccessRules oldest = access.past() ? AccessRules.NONE : newestBefore(access.asked());
        List<Moment> moments = members.get(access.member()).moments;
        for (int i = moments.size() - 1; i >= 0; i--) {
            Moment moment = moments.get(i);
            if (moment.since() <= access.heard()
                    && !oldest.isNewerThan(moment.rules())
                    && moment.rules().allow(access.user(), access.need(), access.key())) {
                return true;
            }
            if (moment.since() < access.asked()) {
                return false;
            }
        }
        return false;
    }

    /** Whoever asks a quorum sees at least what any member had applied before. */
    private AccessRules newestBefore(long time) {
        for (int i = newest.size() - 1; i >= 0; i--) {
            if (newest.get(i).since() < time) {
                return newest.get(i).rules();
            }
        }
        return AccessRules.NONE;
    }
}

package io.kvorum.benchmarks.checker;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.kvorum.api.etcdserverpb.AuthStatusResponse;
import io.kvorum.api.etcdserverpb.AuthenticateResponse;
import io.kvorum.api.etcdserverpb.CompactionRequest;
import io.kvorum.api.etcdserverpb.Compare;
import io.kvorum.api.etcdserverpb.LeaseGrantResponse;
import io.kvorum.api.etcdserverpb.LeaseKeepAliveResponse;
import io.kvorum.api.etcdserverpb.LeaseLeasesResponse;
import io.kvorum.api.etcdserverpb.LeaseStatus;
import io.kvorum.api.etcdserverpb.LeaseTimeToLiveResponse;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.ResponseHeader;
import io.kvorum.api.mvccpb.Event;
import io.kvorum.api.mvccpb.KeyValue;
import io.kvorum.api.v3electionpb.LeaderKey;
import io.kvorum.benchmarks.endpoint.RevisionMap;
import io.kvorum.benchmarks.recording.Entry;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongUnaryOperator;

/** Converts requests to the target's revisions and versions and responses back, and removes what is local to a server. */
final class Translation {
    /** Equal to no key's revision or version. */
    private static final long NO_MATCH = -1;

    private final RevisionMap map;

    /** Keys of the starting state whose versions have restarted, and are now the same on the target. */
    private final Set<ByteString> deleted = new HashSet<>();

    Translation(RevisionMap map) {
        this.map = map;
    }

    void applied(Entry.Change change) {
        for (Event event : change.events()) {
            if (event.getType() == Event.EventType.DELETE
                    && map.versionOffset(event.getKv().getKey()) > 0) {
                deleted.add(event.getKv().getKey());
            }
        }
    }

    long start() {
        return map.start();
    }

    long toTarget(long revision) {
        // Clients use huge revisions to mean "no limit".
        return revision > Long.MAX_VALUE / 2 ? revision : map.floor(revision);
    }

    private long lowerBound(long revision) {
        return revision > map.start() ? toTarget(revision) : map.ceiling(revision);
    }

    private long exactly(long revision) {
        return toTarget(revision) == lowerBound(revision) ? toTarget(revision) : NO_MATCH;
    }

    /** Whether a request compares the versions of several keys, whose offsets on the target may differ. */
    boolean isUntranslatable(Message request) {
        return map.hasVersionOffsets()
                && Messages.parts(request)
                        .anyMatch(part -> (part instanceof RangeRequest range
                                        && range.getSortTarget() == RangeRequest.SortTarget.VERSION)
                                || (part instanceof Compare guard
                                        && guard.getVersion() > 0
                                        && !guard.getRangeEnd().isEmpty()));
    }

    Message request(Message recorded) {
        return Messages.rewrite(recorded, part -> {
            if (part instanceof RangeRequest range) {
                return range.toBuilder()
                        .setRevision(toTarget(range.getRevision()))
                        .setMinCreateRevision(lowerBound(range.getMinCreateRevision()))
                        .setMinModRevision(lowerBound(range.getMinModRevision()))
                        .setMaxCreateRevision(toTarget(range.getMaxCreateRevision()))
                        .setMaxModRevision(toTarget(range.getMaxModRevision()))
                        .build();
            } else if (part instanceof CompactionRequest compaction) {
                return compaction.toBuilder()
                        .setRevision(toTarget(compaction.getRevision()))
                        .build();
            } else if (part instanceof LeaderKey leader) {
                return leader.toBuilder().setRev(exactly(leader.getRev())).build();
            }
            return part instanceof Compare guard ? guard(guard) : part;
        });
    }

    private Compare guard(Compare guard) {
        LongUnaryOperator revision = switch (guard.getResult()) {
            case GREATER -> this::toTarget;
            case LESS -> this::lowerBound;
            default -> this::exactly;
        };
        Compare.Builder translated = guard.toBuilder();
        if (guard.hasModRevision()) {
            translated.setModRevision(revision.applyAsLong(guard.getModRevision()));
        } else if (guard.hasCreateRevision()) {
            translated.setCreateRevision(revision.applyAsLong(guard.getCreateRevision()));
        } else if (guard.getVersion() > 0 && !deleted.contains(guard.getKey())) {
            long version = guard.getVersion() - map.versionOffset(guard.getKey());
            translated.setVersion(version > 0 ? version : NO_MATCH);
        }
        return translated.build();
    }

    /** Converts a response or an event of the target. */
    Message toRecorded(Message actual) {
        return Messages.rewrite(actual, part -> {
            if (part instanceof KeyValue kv) {
                boolean loaded = kv.getCreateRevision() > 0 && kv.getCreateRevision() <= map.base();
                return kv.toBuilder()
                        .setCreateRevision(map.toRecorded(kv.getCreateRevision()))
                        .setModRevision(map.toRecorded(kv.getModRevision()))
                        .setVersion(kv.getVersion() + (loaded ? map.versionOffset(kv.getKey()) : 0))
                        .build();
            } else if (part instanceof ResponseHeader header && header.getRevision() > 0) {
                return header.toBuilder()
                        .setRevision(header.getRevision() - map.base() + map.start())
                        .build();
            } else if (part instanceof LeaderKey leader) {
                return leader.toBuilder()
                        .setRev(map.toRecorded(leader.getRev()))
                        .build();
            }
            return part;
        });
    }

    /** Removes the IDs of members, terms, tokens and the lifetimes of leases, and sorts lists whose order is unspecified. */
    static Message comparable(Message response, boolean keepRevision) {
        return Messages.rewrite(response, part -> {
            if (part instanceof ResponseHeader header) {
                return ResponseHeader.newBuilder()
                        .setRevision(keepRevision ? header.getRevision() : 0)
                        .build();
            } else if (part instanceof LeaseGrantResponse grant) {
                return grant.toBuilder().clearTTL().build();
            } else if (part instanceof LeaseKeepAliveResponse renewal) {
                return renewal.toBuilder().setTTL(Math.min(renewal.getTTL(), 1)).build();
            } else if (part instanceof LeaseTimeToLiveResponse lease) {
                return lease.toBuilder()
                        .clearTTL()
                        .setGrantedTTL(Math.min(lease.getGrantedTTL(), 1))
                        .clearKeys()
                        .addAllKeys(sorted(lease.getKeysList()))
                        .build();
            } else if (part instanceof LeaseLeasesResponse list) {
                return list.toBuilder()
                        .clearLeases()
                        .addAllLeases(list.getLeasesList().stream()
                                .sorted(Comparator.comparingLong(LeaseStatus::getID))
                                .toList())
                        .build();
            } else if (part instanceof AuthenticateResponse login) {
                return login.toBuilder().clearToken().build();
            }
            return part instanceof AuthStatusResponse status
                    ? status.toBuilder().clearAuthRevision().build()
                    : part;
        });
    }

    static List<ByteString> sorted(List<ByteString> keys) {
        return keys.stream()
                .sorted(ByteString.unsignedLexicographicalComparator())
                .toList();
    }
}

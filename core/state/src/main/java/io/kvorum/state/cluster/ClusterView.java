package io.kvorum.state.cluster;

import io.kvorum.api.answer.Header;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.etcdserverpb.AlarmMember;
import io.kvorum.api.etcdserverpb.AlarmType;
import io.kvorum.api.etcdserverpb.DowngradeResponse;
import io.kvorum.api.etcdserverpb.Member;
import io.kvorum.spi.MemberId;
import java.util.List;
import java.util.Optional;

/**
 * The cluster as of some applied entry; immutable, for any thread.
 *
 * @param members ascending by id, with the attributes that each has published
 * @param removed ids that never come back
 * @param version what the members agreed upon; empty before the first agreement (R286)
 * @param alarms ascending by member and kind
 * @param downgradeTarget the version that a downgrade under way leads to, such as {@code 3.6.0} (R318)
 */
public record ClusterView(
        List<Member> members,
        List<MemberId> removed,
        Optional<String> version,
        List<AlarmMember> alarms,
        Optional<String> downgradeTarget) {
    /** Nothing is known. */
    public static final ClusterView EMPTY =
            new ClusterView(List.of(), List.of(), Optional.empty(), List.of(), Optional.empty());

    public ClusterView {
        members = List.copyOf(members);
        removed = List.copyOf(removed);
        alarms = List.copyOf(alarms);
    }

    ClusterView withMembers(List<Member> others, List<MemberId> removedOnes) {
        return new ClusterView(others, removedOnes, version, alarms, downgradeTarget);
    }

    ClusterView withVersion(String agreed) {
        return new ClusterView(members, removed, Optional.of(agreed), alarms, downgradeTarget);
    }

    ClusterView withAlarms(List<AlarmMember> others) {
        return new ClusterView(members, removed, version, others, downgradeTarget);
    }

    ClusterView withDowngrade(Optional<String> target) {
        return new ClusterView(members, removed, version, alarms, target);
    }

    /**
     * The version that the members may be taken back to: one minor below the present one (R318).
     *
     * @param wanted such as {@code 3.6} or {@code 3.6.12}
     * @throws KvorumException in etcd's order: what is no version, too early, another version, one at a time
     */
    public ReleaseVersion requireDowngradeTo(String wanted) {
        ReleaseVersion target = ReleaseVersion.parse(wanted)
                .orElseThrow(() -> new KvorumException(ErrorCode.WRONG_DOWNGRADE_VERSION_FORMAT));
        ReleaseVersion present = version.flatMap(ReleaseVersion::parse)
                .orElseThrow(() -> new KvorumException(ErrorCode.CLUSTER_VERSION_UNAVAILABLE));
        if (!present.isNextAbove(target)) {
            throw new KvorumException(ErrorCode.INVALID_DOWNGRADE_TARGET_VERSION);
        }
        if (downgradeTarget.isPresent()) {
            throw new KvorumException(ErrorCode.DOWNGRADE_IN_PROGRESS);
        }
        return target;
    }

    /** The answer to whoever asks for a downgrade: the version that the members speak now. */
    public DowngradeResponse describeDowngrade(Header header) {
        return DowngradeResponse.newBuilder()
                .setHeader(header.toMessage())
                .setVersion(version.flatMap(ReleaseVersion::parse)
                        .map(ReleaseVersion::shortText)
                        .orElse(""))
                .build();
    }

    /** Whether the others have found that the rows of this member are not theirs (R320). Cheap: asked for every call. */
    public boolean isCorrupt(MemberId id) {
        for (int i = 0; i < alarms.size(); i++) {
            if (alarms.get(i).getAlarm() == AlarmType.CORRUPT && alarms.get(i).getMemberID() == id.value()) {
                return true;
            }
        }
        return false;
    }

    /** Whether an alarm of this kind is active, whoever raised it (R303). */
    public boolean hasAlarm(AlarmType kind) {
        for (AlarmMember alarm : alarms) {
            if (alarm.getAlarm() == kind) {
                return true;
            }
        }
        return false;
    }

    /** Fails if nothing may be written, as a member's state is in doubt (R305). */
    public void requireSoundness() {
        if (hasAlarm(AlarmType.CORRUPT)) {
            throw new KvorumException(ErrorCode.CORRUPT);
        }
    }

    /** Fails if nothing may be added (R304). */
    public void requireRoomToGrow() {
        requireSoundness();
        requireSpace();
    }

    /** Fails if a member has no space (R304). */
    public void requireSpace() {
        if (hasAlarm(AlarmType.NOSPACE)) {
            throw new KvorumException(ErrorCode.NO_SPACE);
        }
    }

    /** Whether this is a member that only follows. Cheap: asked for every call. */
    public boolean isLearner(MemberId id) {
        for (int i = 0; i < members.size(); i++) {
            if (members.get(i).getID() == id.value()) {
                return members.get(i).getIsLearner();
            }
        }
        return false;
    }

    /** The members that vote. */
    public List<Member> voters() {
        return members.stream().filter(member -> !member.getIsLearner()).toList();
    }

    public boolean hasStarted(MemberId id) {
        return find(id).filter(member -> member.getClientURLsCount() > 0).isPresent();
    }

    public Optional<Member> find(MemberId id) {
        return members.stream().filter(member -> member.getID() == id.value()).findFirst();
    }
}

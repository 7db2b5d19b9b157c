package io.kvorum.simulation;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import io.kvorum.engine.cluster.MembersProtocol;
import io.kvorum.simulation.host.HostVolume;
import io.kvorum.simulation.host.MountPoint;
import io.kvorum.simulation.node.Parts;
import io.kvorum.simulation.node.SimulatedNode;
import io.kvorum.simulation.part.ConsensusDecorator;
import io.kvorum.simulation.part.PeerDecorator;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.Member;
import io.kvorum.spi.consensus.MembershipChange;
import io.kvorum.spi.consensus.ProposalFailure;
import io.kvorum.spi.peer.PeerChannel;
import io.kvorum.spi.peer.PeerTarget;
import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.volume.Volumes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;

/** Members and applicants that break one safety rule of automatic replacement. */
final class PlantedHealingBugs {
    // The first bytes of the join protocol's messages
    private static final byte RUNNING = 1;
    private static final byte PROBE = 64;
    private static final byte WAITING = 65;
    private static final byte REQUEST = 66;
    private static final byte VERIFY = 67;
    private static final byte VERIFIED = 68;
    private static final byte ACCEPTED = 69;

    private PlantedHealingBugs() {}

    /** @param violation the start of the sentence with which the simulation must report it */
    record Bug(String name, Parts parts, Function<Host, MountPoint> mountPoints, String violation, int seeds) {
        Bug(String name, Parts parts, String violation, int seeds) {
            this(name, parts, host -> new MountPoint(host::visibleVolume), violation, seeds);
        }

        @Override
        public String toString() {
            return name;
        }
    }

    static List<Bug> all() {
        return List.of(
                new Bug(
                        "a member without data returns under its old ID",
                        calls(PlantedHealingBugs::oldId),
                        "old ID",
                        20),
                new Bug(
                        "a silent founder counts as empty",
                        calls(PlantedHealingBugs::noConfirmation),
                        "second cluster",
                        60),
                new Bug(
                        "a silent member that joined later counts as empty",
                        calls(PlantedHealingBugs::onlyFoundersConfirm),
                        "second cluster",
                        60),
                new Bug(
                        "a waiting process does not inspect its directory again",
                        DefaultParts.raft(),
                        PlantedHealingBugs::staysBelowMountPoint,
                        "second cluster",
                        60),
                withoutSyncOf(MountPoint.DATA.resolve("member/kvorum.identity.draft")),
                withoutSyncOf(MountPoint.DATA.resolve("member")),
                withoutSyncOf(MountPoint.DATA.getParent()),
                new Bug("the leader does not call back", calls(PlantedHealingBugs::noCallBack), "removal", 40),
                new Bug(
                        "a learner is promoted at once",
                        afterAdding(learner -> new MembershipChange.Promote(learner.id())),
                        "promotion",
                        20),
                new Bug(
                        "a second learner is added at once",
                        afterAdding(PlantedHealingBugs::secondLearner),
                        "one at a time",
                        20),
                new Bug("a replacement is never promoted", withoutPromotion(), "healing", 5));
    }

    private static MountPoint staysBelowMountPoint(Host host) {
        HostVolume first = host.visibleVolume();
        boolean below = !host.isMounted();
        return new MountPoint(() -> below && first.node().isEmpty() ? first : host.visibleVolume());
    }

    private static Bug withoutSyncOf(Path skipped) {
        Function<Host, MountPoint> files = host -> new MountPoint(host::visibleVolume) {
            @Override
            protected Volume checked() {
                return Volumes.withoutSyncs(super.checked(), skipped::equals);
            }
        };
        return new Bug(skipped + " is not synced", DefaultParts.raft(), files, "data directory", 20);
    }

    private interface Caller {
        CompletionStage<Bytes> call(PeerChannel channel, PeerTarget to, Bytes request, Duration timeout);
    }

    private static Parts calls(Caller caller) {
        return DefaultParts.raft().withPeers(peers -> new PeerDecorator(peers) {
            @Override
            protected CompletionStage<Bytes> call(
                    String name, PeerChannel channel, PeerTarget to, Bytes request, Duration timeout) {
                return name.equals(MembersProtocol.MEMBERS_CHANNEL) && !request.isEmpty()
                        ? caller.call(channel, to, request, timeout)
                        : channel.call(to, request, timeout);
            }
        });
    }

    private static CompletionStage<Bytes> noCallBack(
            PeerChannel channel, PeerTarget to, Bytes request, Duration timeout) {
        return request.get(0) == VERIFY
                ? CompletableFuture.completedFuture(Bytes.wrap(new byte[] {VERIFIED, 1}))
                : channel.call(to, request, timeout);
    }

    private static CompletionStage<Bytes> noConfirmation(
            PeerChannel channel, PeerTarget to, Bytes request, Duration timeout) {
        CompletionStage<Bytes> response = channel.call(to, request, timeout);
        return request.get(0) != PROBE
                ? response
                : response.exceptionally(silence -> encode(out -> {
                    out.write(WAITING);
                    out.writeStringNoTag("AGREED");
                    out.writeFixed64NoTag(SimulatedNode.CLUSTER_ID);
                }));
    }

    /** Unlike {@link #noConfirmation}, the forged response cannot stand in for a founder's. */
    private static CompletionStage<Bytes> onlyFoundersConfirm(
            PeerChannel channel, PeerTarget to, Bytes request, Duration timeout) {
        CompletionStage<Bytes> response = channel.call(to, request, timeout);
        return request.get(0) != PROBE
                ? response
                : response.exceptionally(silence -> encode(out -> {
                    out.write(WAITING);
                    out.writeStringNoTag("EMPTY");
                    out.writeFixed64NoTag(0);
                }));
    }

    /** Looks its own address up in the member list instead of asking for an ID. */
    private static CompletionStage<Bytes> oldId(PeerChannel channel, PeerTarget to, Bytes request, Duration timeout) {
        if (request.get(0) != REQUEST) {
            return channel.call(to, request, timeout);
        }
        String text = new String(request.toByteArray(), StandardCharsets.ISO_8859_1);
        return channel.call(to, Bytes.wrap(new byte[] {PROBE}), timeout)
                .thenApply(list -> list.get(0) != RUNNING
                        ? list
                        : MembersProtocol.decodeHistory(list).list().members().stream()
                                .filter(member -> text.contains(member.getPeerURLs(0))
                                        && !member.getName().isEmpty())
                                .findFirst()
                                .map(old -> encode(out -> {
                                    out.write(ACCEPTED);
                                    out.writeFixed64NoTag(old.getID());
                                    out.writeByteArrayNoTag(list.toByteArray());
                                }))
                                .orElse(list));
    }

    private static MembershipChange secondLearner(Member first) {
        return new MembershipChange.Add(
                new Member(new MemberId(first.id().value() + 1), List.of("http://second:2380"), true));
    }

    private static Parts afterAdding(Function<Member, MembershipChange> next) {
        return WrongParts.consensus((consensus, context) -> new ConsensusDecorator(consensus) {
            @Override
            public void changeMembership(MembershipChange change, Bytes about, Consumer<ProposalFailure> onFailure) {
                super.changeMembership(change, about, onFailure);
                if (change instanceof MembershipChange.Add add) {
                    context.runtime()
                            .schedule(
                                    context.runtime().lane("bug", 16),
                                    Duration.ofSeconds(1),
                                    () -> super.changeMembership(next.apply(add.member()), about, failure -> {}));
                }
            }
        });
    }

    private static Parts withoutPromotion() {
        return WrongParts.consensus((consensus, context) -> new ConsensusDecorator(consensus) {
            @Override
            public void changeMembership(MembershipChange change, Bytes about, Consumer<ProposalFailure> onFailure) {
                if (!(change instanceof MembershipChange.Promote)) {
                    super.changeMembership(change, about, onFailure);
                }
            }
        });
    }

    private interface Fields {
        void writeTo(CodedOutputStream out) throws IOException;
    }

    private static Bytes encode(Fields fields) {
        ByteString.Output bytes = ByteString.newOutput();
        CodedOutputStream out = CodedOutputStream.newInstance(bytes);
        try {
            fields.writeTo(out);
            out.flush();
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return Bytes.wrap(bytes.toByteString().toByteArray());
    }
}

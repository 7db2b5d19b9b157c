package io.kvorum.simulation.host;

import io.kvorum.engine.lifecycle.Inspection;
import io.kvorum.engine.lifecycle.Inspection.Identity;
import io.kvorum.simulation.node.SimulatedNode;
import io.kvorum.spi.MemberId;
import java.nio.file.Path;
import java.util.Optional;

/** The content of a data directory: a member's disk, and the identity and data-loss marker that a server keeps beside it. */
public final class Volume {
    private final String name;
    private final MemberId founderId;
    private Optional<SimulatedNode> node = Optional.empty();
    private Optional<MemberId> identity = Optional.empty();
    private Optional<String> lostMark = Optional.empty();

    /** Creates an empty volume. The founder {@code founderId} counts as started once its log has been synced. */
    public Volume(String name, MemberId founderId) {
        this.name = name;
        this.founderId = founderId;
    }

    /** The member whose disk this is; it may have been wiped. */
    public Optional<SimulatedNode> node() {
        return node;
    }

    public void assign(SimulatedNode next) {
        node.ifPresent(old -> old.disk().discard());
        node = Optional.of(next);
    }

    public MemberId identity() {
        return identity.orElseThrow();
    }

    public void record(MemberId id) {
        identity = Optional.of(id);
    }

    public void markLost(Optional<String> reason) {
        lostMark = reason;
    }

    /** Forgets the identity, and with it the data of its member. */
    public void clear() {
        identity = Optional.empty();
        lostMark = Optional.empty();
    }

    public Inspection inspect() {
        Optional<Identity> known = identity.map(this::describe);
        boolean hasData = known.filter(Identity::promised).isPresent();
        return new Inspection(Path.of(name), name, name + known + lostMark, known, hasData, Optional.empty(), lostMark);
    }

    private Identity describe(MemberId id) {
        Optional<SimulatedNode> own = node.filter(member -> member.id().equals(id));
        boolean born = own.filter(SimulatedNode::isBorn).isPresent();
        boolean promised = born || own.filter(SimulatedNode::hasPromised).isPresent();
        return new Identity(SimulatedNode.CLUSTER_ID, id, promised, born || promised && id.equals(founderId));
    }
}

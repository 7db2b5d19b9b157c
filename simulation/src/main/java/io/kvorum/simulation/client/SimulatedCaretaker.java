package io.kvorum.simulation.client;

import com.google.protobuf.Message;
import io.kvorum.api.Maintenance;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.etcdserverpb.DefragmentRequest;
import io.kvorum.api.etcdserverpb.HashKVRequest;
import io.kvorum.api.etcdserverpb.HashKVResponse;
import io.kvorum.api.etcdserverpb.MoveLeaderRequest;
import io.kvorum.api.etcdserverpb.SnapshotRequest;
import io.kvorum.api.etcdserverpb.SnapshotResponse;
import io.kvorum.simulation.node.Fleet;
import io.kvorum.simulation.node.SimulatedNode;
import io.kvorum.tck.sim.Simulation;
import java.io.ByteArrayOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Does as root what operators do to single members: compares their histories by hashes, defragments them, takes backups and
 * moves leadership.
 */
public final class SimulatedCaretaker extends SimulatedVisitor {
    private static final int PAUSE_MILLISECONDS_MAX = 1_000;
    private static final int DIGEST_BYTES = 32;

    private final SimulatedUser root;
    private final Map<Hashed, HashKVResponse> hashes = new HashMap<>();
    private final List<String> violations = new ArrayList<>();

    /** The revision whose hash is asked for; 0 for the newest one. */
    private long revision;

    private int life;
    private long comparisons;
    private long defragmentations;
    private long backups;

    /** What a hash covers: the same everywhere. */
    private record Hashed(long revision, long compactRevision) {}

    public SimulatedCaretaker(Simulation simulation, Fleet fleet, SimulatedUser root) {
        super(simulation, fleet, "caretaker", PAUSE_MILLISECONDS_MAX);
        this.root = root;
    }

    /** What was hashed may be lost. */
    public void beginAnew() {
        life++;
        revision = 0;
        hashes.clear();
    }

    public List<String> violations() {
        return violations;
    }

    /** Hashes that were compared with that of another answer. */
    public long comparisons() {
        return comparisons;
    }

    public long defragmentations() {
        return defragmentations;
    }

    /** Backups that came to their end. */
    public long backups() {
        return backups;
    }

    @Override
    void visit(SimulatedNode node) {
        switch (random.nextInt(16)) {
            case 0 -> ask(node, DefragmentRequest.getDefaultInstance(), () -> defragmentations++);
            case 1 -> root.enterBriefly(node, context -> new Backup().begin(node, context));
            case 2 -> {
                SimulatedNode heir =
                        fleet.nodes().get(random.nextInt(fleet.nodes().size()));
                ask(
                        node,
                        MoveLeaderRequest.newBuilder()
                                .setTargetID(heir.id().value())
                                .build(),
                        () -> {});
            }
            default -> hash(node);
        }
    }

    private void ask(SimulatedNode node, Message request, Runnable done) {
        root.call(node, request, Reply.of(answer -> done.run(), failure -> {
            // Not the leader, or nobody there.
        }));
    }

    private void hash(SimulatedNode node) {
        int asked = life;
        HashKVRequest request = HashKVRequest.newBuilder().setRevision(revision).build();
        Reply<HashKVResponse> reply = Reply.of(
                answer -> {
                    if (asked == life) {
                        compare(answer);
                    }
                },
                // Compacted there, or not there yet.
                failure -> revision = 0);
        root.call(node, request, reply);
    }

    private void compare(HashKVResponse answer) {
        // Others are asked for the same, for a while.
        revision = random.nextInt(8) == 0 ? 0 : answer.getHashRevision();
        HashKVResponse known =
                hashes.putIfAbsent(new Hashed(answer.getHashRevision(), answer.getCompactRevision()), answer);
        if (known != null) {
            comparisons++;
            if (known.getHash() != answer.getHash()) {
                violations.add("history hashes differ: " + known + " and " + answer);
            }
        }
    }

    /** Takes all pieces; the last bytes are the digest of those before. */
    private final class Backup implements EagerSink<SnapshotResponse> {
        private final ByteArrayOutputStream content = new ByteArrayOutputStream();

        void begin(SimulatedNode node, RequestContext context) {
            node.services()
                    .find(Maintenance.class)
                    .orElseThrow()
                    .snapshot(context, SnapshotRequest.getDefaultInstance(), this);
        }

        @Override
        public boolean offer(SnapshotResponse piece) {
            content.writeBytes(piece.getBlob().toByteArray());
            return true;
        }

        @Override
        public void complete() {
            backups++;
            byte[] all = content.toByteArray();
            int end = Math.max(0, all.length - DIGEST_BYTES);
            if (!Arrays.equals(digest(Arrays.copyOf(all, end)), Arrays.copyOfRange(all, end, all.length))) {
                violations.add("a backup of " + all.length + " bytes does not match its checksum");
            }
        }

        @Override
        public void fail(KvorumException failure) {
            root.isToLogIn(failure.text());
        }

        private static byte[] digest(byte[] content) {
            try {
                return MessageDigest.getInstance("SHA-256").digest(content);
            } catch (NoSuchAlgorithmException impossible) {
                throw new IllegalStateException("every Java has SHA-256", impossible);
            }
        }
    }
}

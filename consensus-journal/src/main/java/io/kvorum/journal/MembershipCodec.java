package io.kvorum.journal;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.Member;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.spi.consensus.SnapshotMeta;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/** Memberships, in entries and in the descriptions of snapshots. */
final class MembershipCodec {
    private MembershipCodec() {}

    /** A membership and why it changed. */
    record Change(Membership membership, Bytes context) {}

    static Bytes encode(Change change) {
        return written(out -> {
            write(out, change.membership());
            out.write(change.context().toByteArray());
        });
    }

    static Change decodeChange(Bytes encoded) {
        return read(encoded, in -> new Change(membership(in), Bytes.wrap(in.readAllBytes())));
    }

    /**
     * The description of a snapshot.
     *
     * @param token the fencing token of its last entry; 0 if unknown. Older releases neither write nor read it
     */
    record Snapshot(SnapshotMeta meta, long token) {}

    static Bytes encode(Snapshot snapshot) {
        SnapshotMeta meta = snapshot.meta();
        return written(out -> {
            out.writeLong(meta.index());
            out.writeLong(meta.term());
            out.writeLong(meta.bytes());
            out.writeLong(meta.checksum());
            write(out, meta.membership());
            out.writeLong(snapshot.token());
        });
    }

    static Snapshot decodeSnapshot(Bytes encoded) {
        return read(encoded, in -> {
            long index = in.readLong();
            long term = in.readLong();
            long bytes = in.readLong();
            long checksum = in.readLong();
            SnapshotMeta meta = new SnapshotMeta(index, term, membership(in), bytes, checksum);
            return new Snapshot(meta, in.available() > 0 ? in.readLong() : 0);
        });
    }

    private static void write(DataOutputStream out, Membership membership) throws IOException {
        out.writeInt(membership.members().size());
        for (Member member : membership.members()) {
            out.writeLong(member.id().value());
            out.writeBoolean(member.learner());
            out.writeInt(member.peerUrls().size());
            for (String url : member.peerUrls()) {
                out.writeUTF(url);
            }
        }
        out.writeInt(membership.removed().size());
        for (MemberId id : membership.removed()) {
            out.writeLong(id.value());
        }
    }

    private static Membership membership(DataInputStream in) throws IOException {
        List<Member> members = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            MemberId id = new MemberId(in.readLong());
            boolean learner = in.readBoolean();
            List<String> urls = new ArrayList<>();
            for (int urlsLeft = in.readInt(); urlsLeft > 0; urlsLeft--) {
                urls.add(in.readUTF());
            }
            members.add(new Member(id, urls, learner));
        }
        List<MemberId> removed = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            removed.add(new MemberId(in.readLong()));
        }
        return new Membership(members, removed);
    }

    /** Writes to memory, which does not fail. */
    private interface Encoder {
        void to(DataOutputStream out) throws IOException;
    }

    /** Reads from memory, which may end too early. */
    private interface Decoder<T> {
        T from(DataInputStream in) throws IOException;
    }

    private static Bytes written(Encoder encoder) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            encoder.to(new DataOutputStream(bytes));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return Bytes.wrap(bytes.toByteArray());
    }

    private static <T> T read(Bytes encoded, Decoder<T> decoder) {
        try {
            return decoder.from(new DataInputStream(new ByteArrayInputStream(encoded.toByteArray())));
        } catch (IOException tooShort) {
            throw new IllegalArgumentException("truncated membership", tooShort);
        }
    }
}

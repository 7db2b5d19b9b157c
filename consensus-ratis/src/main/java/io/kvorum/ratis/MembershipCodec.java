package io.kvorum.ratis;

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

/** Memberships, in configurations of Ratis and in the descriptions of snapshots. */
final class MembershipCodec {
    private MembershipCodec() {}

    static Bytes encode(Configuration.Payload payload) {
        return written(out -> {
            out.writeLong(payload.term());
            out.writeBoolean(payload.change());
            write(out, payload.membership());
            out.write(payload.context().toByteArray());
        });
    }

    static Configuration.Payload decodePayload(Bytes encoded) {
        return read(encoded, in -> {
            long term = in.readLong();
            boolean change = in.readBoolean();
            return new Configuration.Payload(term, change, membership(in), Bytes.wrap(in.readAllBytes()));
        });
    }

    static Bytes encode(SnapshotMeta meta) {
        return written(out -> {
            out.writeLong(meta.index());
            out.writeLong(meta.term());
            out.writeLong(meta.bytes());
            out.writeLong(meta.checksum());
            write(out, meta.membership());
        });
    }

    static SnapshotMeta decodeMeta(Bytes encoded) {
        return read(encoded, in -> {
            long index = in.readLong();
            long term = in.readLong();
            long bytes = in.readLong();
            long checksum = in.readLong();
            return new SnapshotMeta(index, term, membership(in), bytes, checksum);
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
    private interface Writing {
        void to(DataOutputStream out) throws IOException;
    }

    /** Reads from memory, which may end too early. */
    private interface Accessor<T> {
        T from(DataInputStream in) throws IOException;
    }

    private static Bytes written(Writing writing) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            writing.to(new DataOutputStream(bytes));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return Bytes.wrap(bytes.toByteArray());
    }

    private static <T> T read(Bytes encoded, Accessor<T> reading) {
        try {
            return reading.from(new DataInputStream(new ByteArrayInputStream(encoded.toByteArray())));
        } catch (IOException tooShort) {
            throw new IllegalArgumentException("truncated membership record", tooShort);
        }
    }
}

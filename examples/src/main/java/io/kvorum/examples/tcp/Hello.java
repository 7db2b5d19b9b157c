package io.kvorum.examples.tcp;

import io.kvorum.spi.MemberId;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The first bytes of a connection. The other side responds with a {@link Verdict}.
 *
 * @param sender meaningless if the cluster ID is 0
 * @param target the ID of the member that the sender expects, or 0 for any
 * @param channel of a call or a snapshot; each message names its own
 */
record Hello(Kind kind, long clusterId, String consensus, long sender, long target, String channel, List<String> urls) {
    enum Kind {
        MESSAGES,
        CALL,
        SNAPSHOT
    }

    enum Verdict {
        ACCEPTED,
        CLUSTER_MISMATCH,
        CONSENSUS_MISMATCH,
        REMOVED,
        OTHER_MEMBER,
        MEMBERS_ONLY
    }

    MemberId senderId() {
        return new MemberId(sender);
    }

    void write(DataOutput out) throws IOException {
        out.writeUTF(kind.name());
        out.writeLong(clusterId);
        out.writeUTF(consensus);
        out.writeLong(sender);
        out.writeLong(target);
        out.writeUTF(channel);
        out.writeByte(urls.size());
        for (String url : urls) {
            out.writeUTF(url);
        }
    }

    static Hello read(DataInput in) throws IOException {
        return new Hello(
                Kind.valueOf(in.readUTF()),
                in.readLong(),
                in.readUTF(),
                in.readLong(),
                in.readLong(),
                in.readUTF(),
                readUrls(in));
    }

    private static List<String> readUrls(DataInput in) throws IOException {
        List<String> urls = new ArrayList<>();
        for (int left = in.readUnsignedByte(); left > 0; left--) {
            urls.add(in.readUTF());
        }
        return urls;
    }
}

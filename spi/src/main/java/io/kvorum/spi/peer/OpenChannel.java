package io.kvorum.spi.peer;

import java.util.Arrays;

/** The channels that also accept calls from non-members (PEER-4). A member uses them before it knows its cluster. */
public enum OpenChannel {
    /** Lists the cluster's members. */
    MEMBERS("members"),

    /** Reports the member's version and features, and the cluster version. */
    VERSION("version");

    private final String channel;

    OpenChannel(String channel) {
        this.channel = channel;
    }

    /** The name to pass to {@link PeerTransport#channel}. */
    public String channel() {
        return channel;
    }

    /** Whether non-members may call the channel with this name; all other channels are for members only. */
    public static boolean isOpen(String channel) {
        return Arrays.stream(values()).anyMatch(open -> open.channel.equals(channel));
    }
}

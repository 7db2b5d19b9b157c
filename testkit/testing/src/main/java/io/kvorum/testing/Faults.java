package io.kvorum.testing;

import java.time.Duration;

/** Injects network faults between the members of a cluster, which are identified by name. Thread-safe. */
interface Faults {
    /** Cuts the link between two members, in both directions. */
    void cut(String one, String other);

    /** Cuts all links of a member. */
    void isolate(String member);

    /** Cuts the links from a member to the others, but not those to it. */
    void cutOutgoing(String member);

    boolean isIsolated(String member);

    /** Makes messages from and to a member take longer. */
    void delay(String member, Duration delay);

    /** Ends all faults. */
    void heal();
}

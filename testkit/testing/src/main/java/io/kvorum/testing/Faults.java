package io.kvorum.testing;

import java.time.Duration;

/** What a test does to the network between the members of a cluster, which it names. Any thread. */
interface Faults {
    /** Cuts the link between two members, in both directions. */
    void cut(String one, String other);

    /** Cuts all links of a member. */
    void isolate(String member);

    boolean isIsolated(String member);

    /** Makes messages from and to a member take longer. */
    void delay(String member, Duration delay);

    /** Ends all faults. */
    void heal();
}

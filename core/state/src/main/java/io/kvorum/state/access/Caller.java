package io.kvorum.state.access;

/**
 * Who makes a request. It goes into the log with the request, since rights are judged when the request is applied.
 *
 * @param user name; empty if nobody said who calls
 * @param authRevision revision of the users and roles at which the caller was recognised (R216, R236)
 */
public record Caller(String user, long authRevision) {
    /** Somebody who said nothing. While users are off, everybody is. */
    public static final Caller ANONYMOUS = new Caller("", 0);

    /** This cluster's own members, who may do everything (R239). No client can be taken for them. */
    public static final Caller INTERNAL = new Caller("", -1);

    /** The caller as the log has it. */
    public static Caller of(String user, long authRevision) {
        return authRevision == 0 && user.isEmpty() ? ANONYMOUS : new Caller(user, authRevision);
    }

    boolean isInternal() {
        return authRevision == INTERNAL.authRevision;
    }
}

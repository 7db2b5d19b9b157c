package io.kvorum.state.access;

import java.util.List;

/**
 * Who makes a request. It goes into the log with the request, since rights are judged when the request is applied.
 *
 * @param user name; empty if nobody said who calls
 * @param authRevision revision of the users and roles at which the caller was recognised (R216, R236)
 * @param outsideRoles the roles that an authenticator gave the caller, which is then never a local user; null for other callers
 */
public record Caller(String user, long authRevision, List<String> outsideRoles) {
    /** Somebody who said nothing. While users are off, everybody is. */
    public static final Caller ANONYMOUS = new Caller("", 0);

    /** This cluster's own members, who may do everything (R239). No client can be taken for them. */
    public static final Caller INTERNAL = new Caller("", -1);

    /** A local user. */
    public Caller(String user, long authRevision) {
        this(user, authRevision, null);
    }

    /** Whether an authenticator identified the caller. */
    public boolean isOutside() {
        return outsideRoles != null;
    }

    /** The caller as the log has it. */
    public static Caller of(String user, long authRevision) {
        return authRevision == 0 && user.isEmpty() ? ANONYMOUS : new Caller(user, authRevision);
    }

    boolean isInternal() {
        return authRevision == INTERNAL.authRevision;
    }
}

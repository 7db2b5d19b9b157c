package io.kvorum.state.access;

import com.google.protobuf.ByteString;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.state.access.AuthView.UserRights;
import io.kvorum.state.mvcc.key.KeyInterval;
import java.util.function.Function;

/**
 * What one caller may do at one revision of the users. Each method throws {@link KvorumException} if it may not. Immutable.
 */
public final class Rights {
    /** Those of somebody who may do everything: as root, as a member of the cluster, or because users are off. */
    public static final Rights ALL = new Rights(null, Caller.INTERNAL);

    private final AuthView view;
    private final Caller caller;

    Rights(AuthView view, Caller caller) {
        this.view = view;
        this.caller = caller;
    }

    /** The caller has said who it is (R228). */
    public void requireIdentity() {
        if (this != ALL && caller.user().isEmpty()) {
            throw new KvorumException(ErrorCode.USER_EMPTY);
        }
    }

    /** The caller has the role of root (R227). */
    public void requireRoot() {
        if (this == ALL) {
            return;
        }
        requireIdentity();
        UserRights rights = view.userRightsOf(caller);
        if (rights == null) {
            throw new KvorumException(ErrorCode.USER_NOT_FOUND);
        }
        if (!rights.root()) {
            throw new KvorumException(ErrorCode.PERMISSION_DENIED);
        }
    }

    /** Whether the caller has the role of root. */
    public boolean isRoot() {
        UserRights rights = this == ALL ? null : view.userRightsOf(caller);
        return this == ALL || rights != null && rights.root();
    }

    /** Whether the caller is this user. */
    public boolean isUser(String name) {
        return !caller.isOutside() && caller.user().equals(name);
    }

    /** Whether the caller has this role. */
    public boolean hasRole(String name) {
        if (caller.isOutside()) {
            return caller.outsideRoles().contains(name);
        }
        return view != null
                && view.users().containsKey(caller.user())
                && view.user(caller.user()).getRolesList().contains(name);
    }

    /** @param rangeEnd as in requests: empty for one key, a zero byte for no end */
    public void requireRead(ByteString key, ByteString rangeEnd) {
        if (this != ALL) {
            require(KeyInterval.of(key, rangeEnd), UserRights::read);
        }
    }

    /** @param rangeEnd as in requests: empty for one key, a zero byte for no end */
    public void requireWrite(ByteString key, ByteString rangeEnd) {
        if (this != ALL) {
            require(KeyInterval.of(key, rangeEnd), UserRights::write);
        }
    }

    /** What is attached to a lease may be written by the caller, so that it may decide about the lease (R224, R226). */
    public void requireWriteOfEach(SortedKeys keys) {
        requireEach(keys, UserRights::write);
    }

    /** What is attached to a lease may be read by the caller, so that it may see it (R226). */
    public void requireReadOfEach(SortedKeys keys) {
        requireEach(keys, UserRights::read);
    }

    private void requireEach(SortedKeys keys, Function<UserRights, KeyRights> kind) {
        requireIdentity();
        if (!isRoot()
                && keys.ceiling(ByteString.EMPTY) != null
                && !kind.apply(rightsToKeys()).coverEach(keys)) {
            throw new KvorumException(ErrorCode.PERMISSION_DENIED);
        }
    }

    private void require(KeyInterval interval, Function<UserRights, KeyRights> kind) {
        UserRights rights = rightsToKeys();
        if (!rights.root() && !kind.apply(rights).cover(interval)) {
            throw new KvorumException(ErrorCode.PERMISSION_DENIED);
        }
    }

    private UserRights rightsToKeys() {
        if (caller.user().isEmpty()) {
            throw new KvorumException(ErrorCode.USER_EMPTY);
        }
        if (caller.authRevision() < view.revision()) {
            throw new KvorumException(ErrorCode.AUTH_OLD_REVISION);
        }
        UserRights rights = view.userRightsOf(caller);
        if (rights == null) {
            throw new KvorumException(ErrorCode.PERMISSION_DENIED);
        }
        return rights;
    }
}

package io.kvorum.engine.auth;

import io.kvorum.api.RequestContext;

/** The call for which a password is hashed, and the user name that it gave. */
public record PasswordClient(RequestContext call, String user) {
    /** The client's address without its port. */
    String host() {
        String address = call.peerAddress();
        return address.substring(0, Math.max(0, address.lastIndexOf(':')));
    }
}

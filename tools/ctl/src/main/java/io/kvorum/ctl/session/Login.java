package io.kvorum.ctl.session;

import io.kvorum.cli.Invocation;
import io.kvorum.cli.process.Passwords;

/**
 * The credentials of a command.
 *
 * @param name empty to connect without logging in
 */
public record Login(String name, String password) {
    /**
     * Parses {@code name} or {@code name:password}; with a separate password, the whole value is the name. Prompts for a missing password
     * (T34).
     */
    public static Login of(String user, String password, String prompt, Invocation invocation) {
        int colon = user.indexOf(':');
        if (user.isEmpty() || !password.isEmpty()) {
            return new Login(user, password);
        }
        if (colon >= 0) {
            return new Login(user.substring(0, colon), user.substring(colon + 1));
        }
        String entered = Passwords.ask(prompt, invocation);
        if (entered.isEmpty()) {
            // Not an error, because a server without authentication accepts the request.
            invocation
                    .error()
                    .line(
                            "Warning: not logging in as " + user + ", because no password was read. Standard input"
                                    + " cannot carry both a password and a value; pass the password with its flag or in ETCDCTL_PASSWORD");
        }
        return new Login(user, entered);
    }
}

package io.kvorum.ctl.session;

import io.kvorum.ctl.cli.Invocation;

/**
 * Who a command acts for.
 *
 * @param name empty for nobody in particular
 */
public record Login(String name, String password) {
    /** Reads {@code name}, {@code name:password}, or the whole name beside a password; asks for a password that is missing (T34). */
    public static Login of(String user, String password, String prompt, Invocation invocation) {
        int colon = user.indexOf(':');
        if (user.isEmpty() || !password.isEmpty()) {
            return new Login(user, password);
        }
        if (colon >= 0) {
            return new Login(user.substring(0, colon), user.substring(colon + 1));
        }
        return new Login(user, Passwords.ask(prompt, invocation));
    }
}

package io.kvorum.cli.process;

import io.kvorum.cli.Failure;
import io.kvorum.cli.InputLines;
import io.kvorum.cli.Invocation;
import io.kvorum.cli.text.Text;
import java.io.InputStream;
import java.util.Objects;

/** Asks for passwords (T277–T280). */
public final class Passwords {
    private Passwords() {}

    /** Prompts once. Without a terminal, reads from standard input instead. */
    public static String ask(String prompt, Invocation invocation) {
        invocation.out().flush();
        String typed = invocation.process().askPassword(prompt);
        if (typed != null) {
            return typed;
        }
        invocation.out().line(prompt).flush();
        return readLine(invocation.in());
    }

    /** Prompts twice for a new password. */
    public static String askNew(String user, Invocation invocation) {
        String first = ask("Password of " + user + ": ", invocation);
        if (first.isEmpty()) {
            throw Failure.badArguments("empty password");
        }
        if (!first.equals(ask("Type password of " + user + " again for confirmation: ", invocation))) {
            throw Failure.badArguments("given passwords are different");
        }
        return first;
    }

    /** Refuses a new password that protects nothing, or that would be stored as another one. */
    public static void requireUsable(String password) {
        Failure.require(!password.isEmpty(), "empty password; check the file or variable that it comes from");
        // Encoding would replace each invalid byte with a question mark.
        Failure.require(Text.isUtf8(password), "the new password is not valid UTF-8; save or type it as UTF-8");
        Failure.require(
                password.indexOf('\0') < 0,
                "the new password contains NUL bytes, so it is probably UTF-16; save it as UTF-8");
    }

    /** Refuses piped text after the line of a new password, because it may be the rest of that password. A repetition is fine. */
    public static void requireEndOfInput(String password, Invocation invocation) {
        String more = invocation.process().hasTerminal() ? null : new InputLines(invocation.in()).trailingText();
        Failure.require(
                more == null || more.strip().equals(password.strip()),
                "a password is one line, but standard input has more; nothing was changed");
    }

    /** Reads one line and no byte beyond it. A byte order mark is not part of the password. */
    public static String readLine(InputStream in) {
        try {
            String line = Objects.requireNonNullElse(new InputLines(in).next(), "");
            return line.endsWith("\r") ? line.substring(0, line.length() - 1) : line;
        } catch (Failure unreadable) {
            throw Failure.badArguments("failed to ask password: " + unreadable.message());
        }
    }
}

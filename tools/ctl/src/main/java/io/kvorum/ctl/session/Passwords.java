package io.kvorum.ctl.session;

import io.kvorum.ctl.cli.Failure;
import io.kvorum.ctl.cli.Invocation;
import io.kvorum.ctl.text.Text;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;

/** Asks for passwords (T277–T280). */
public final class Passwords {
    private Passwords() {}

    /** Asks once; reads a line of standard input where there is no terminal. */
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

    /** The first word that is piped in. */
    public static String piped(Invocation invocation) {
        String[] words = readLine(invocation.in()).strip().split("\\s+", 2);
        return words[0];
    }

    /** Reads one line and no byte beyond it. A byte order mark is not part of the password. */
    public static String readLine(InputStream in) {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        try {
            int next = in.read();
            while (next >= 0 && next != '\n') {
                line.write(next);
                next = in.read();
            }
        } catch (IOException unreadable) {
            throw Failure.badArguments("failed to ask password: " + unreadable.getMessage());
        }
        byte[] bytes = line.toByteArray();
        boolean crlf = bytes.length > 0 && bytes[bytes.length - 1] == '\r';
        if (bytes.length > 1 && (bytes[0] == -1 && bytes[1] == -2 || bytes[0] == -2 && bytes[1] == -1)) {
            throw Failure.badArguments("the password on standard input is in UTF-16; save it as UTF-8");
        }
        String text = Text.of(crlf ? Arrays.copyOf(bytes, bytes.length - 1) : bytes);
        return text.startsWith("\uFEFF") ? text.substring(1) : text;
    }
}

package io.kvorum.engine.auth;

import com.google.protobuf.ByteString;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

/**
 * A token that members remember: sixteen letters, a point, and the entry from which on they do (R215). For an outside user,
 * the letters are followed by the login's expiry time. The digest covers it, so the client cannot change it.
 *
 * @param digest of the letters
 * @param index of the entry
 */
record RememberedToken(ByteString digest, long index) {
    private static final int LETTERS = 16;
    private static final Pattern FORM = Pattern.compile("[a-zA-Z]{" + LETTERS + "}\\d*\\.\\d+");

    /** Null if the text has another form. */
    static RememberedToken parse(String text) {
        int point = text.indexOf('.');
        if (point < 0 || point != text.lastIndexOf('.')) {
            return null;
        }
        try {
            return new RememberedToken(digest(text.substring(0, point)), Long.parseLong(text.substring(point + 1)));
        } catch (NumberFormatException noIndex) {
            return null;
        }
    }

    /** Whether a member could have issued the text. */
    static boolean isWellFormed(String text) {
        return FORM.matcher(text).matches();
    }

    /** The wall-clock time in milliseconds at which the token of an outside user expires; 0 if it has none. */
    static long expiry(String text) {
        try {
            return Long.parseLong(text, LETTERS, text.indexOf('.'), 10);
        } catch (NumberFormatException | IndexOutOfBoundsException none) {
            return 0;
        }
    }

    /** New letters. */
    static String secret(RandomGenerator random) {
        StringBuilder letters = new StringBuilder(LETTERS);
        for (int i = 0; i < LETTERS; i++) {
            int letter = random.nextInt(52);
            letters.append((char) (letter < 26 ? 'a' + letter : 'A' + letter - 26));
        }
        return letters.toString();
    }

    static ByteString digest(String secret) {
        try {
            return ByteString.copyFrom(
                    MessageDigest.getInstance("SHA-256").digest(secret.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every Java has SHA-256", impossible);
        }
    }
}

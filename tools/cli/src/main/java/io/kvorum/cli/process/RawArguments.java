package io.kvorum.cli.process;

import io.kvorum.cli.Failure;
import io.kvorum.cli.text.Text;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Recovers the raw bytes of the arguments, because keys and values may be any bytes. Java decodes arguments with the locale's charset and
 * replaces undecodable bytes with a question mark or U+FFFD.
 */
final class RawArguments {
    private static final Path PROC_CMDLINE = Path.of("/proc/self/cmdline");

    /** Set by the {@code .cmd} launchers. Windows passes variables in Unicode, but Java's arguments in the system's code page. */
    static final String TYPED_ON_WINDOWS = "_kv_arguments";

    private static final String REMEDY = "; pass values on standard input instead";

    private RawArguments() {}

    /**
     * Returns all arguments except the first.
     *
     * @throws Failure if an argument was altered and cannot be recovered
     */
    static List<String> of(String[] arguments) {
        requireEncodable(System.getenv(TYPED_ON_WINDOWS), System.getProperty("sun.jnu.encoding"));
        List<String> decoded = Arrays.asList(arguments).subList(1, arguments.length);
        for (String argument : decoded) {
            if (mayHaveLost(argument)) {
                return fromKernel(decoded);
            }
        }
        return decoded;
    }

    private static void requireEncodable(@Nullable String typed, String codePage) {
        if (typed != null && !Charset.forName(codePage).newEncoder().canEncode(typed)) {
            throw Failure.badArguments("an argument has characters that the system's code page " + codePage + " lacks"
                    + REMEDY + ", or enable UTF-8 in Windows' language settings");
        }
    }

    private static boolean mayHaveLost(String argument) {
        for (int i = 0; i < argument.length(); i++) {
            char character = argument.charAt(i);
            if (character > 0x7e || character == '?') {
                return true;
            }
        }
        return false;
    }

    /** Falls back to the arguments as Java decoded them if the operating system does not expose the raw ones. */
    private static List<String> fromKernel(List<String> decoded) {
        try {
            byte[] line = Files.readAllBytes(PROC_CMDLINE);
            List<String> all = new ArrayList<>();
            int begin = 0;
            for (int i = 0; i < line.length; i++) {
                if (line[i] == 0) {
                    all.add(Text.of(Arrays.copyOfRange(line, begin, i)));
                    begin = i + 1;
                }
            }
            return all.subList(all.size() - decoded.size(), all.size());
        } catch (IOException | IndexOutOfBoundsException unavailable) {
            if (String.join("", decoded).contains("\uFFFD")) {
                throw Failure.badArguments("an argument is not valid text in this locale" + REMEDY);
            }
            return decoded;
        }
    }
}

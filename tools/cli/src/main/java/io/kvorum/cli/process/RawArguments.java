package io.kvorum.cli.process;

import io.kvorum.cli.text.Text;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Recovers the raw bytes of the arguments, because keys and values may be any bytes. Java decodes arguments with the locale's charset and
 * replaces undecodable bytes with a question mark or U+FFFD.
 */
final class RawArguments {
    private static final Path KERNEL = Path.of("/proc/self/cmdline");

    private RawArguments() {}

    /** Returns all arguments except the first. */
    static List<String> of(String[] arguments) {
        List<String> read = Arrays.asList(arguments).subList(1, arguments.length);
        for (String argument : read) {
            if (mayHaveLost(argument)) {
                return fromKernel(read);
            }
        }
        return read;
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
    private static List<String> fromKernel(List<String> read) {
        try {
            byte[] line = Files.readAllBytes(KERNEL);
            List<String> all = new ArrayList<>();
            int begin = 0;
            for (int i = 0; i < line.length; i++) {
                if (line[i] == 0) {
                    all.add(Text.of(Arrays.copyOfRange(line, begin, i)));
                    begin = i + 1;
                }
            }
            return all.subList(all.size() - read.size(), all.size());
        } catch (IOException | IndexOutOfBoundsException elsewhere) {
            return read;
        }
    }
}

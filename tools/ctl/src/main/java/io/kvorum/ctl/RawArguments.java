package io.kvorum.ctl;

import io.kvorum.ctl.text.Text;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The arguments with all their bytes. Java reads them by the locale and puts a question mark, or U+FFFD, where that has no character;
 * keys and values may be any bytes.
 */
final class RawArguments {
    private static final Path KERNEL = Path.of("/proc/self/cmdline");

    private RawArguments() {}

    /** What follows the first argument. */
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

    /** Where the system does not tell them, those that Java has read must do. */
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

package io.kvorum.api.v2;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The errors are those of the table V118-V149, but for those that nobody is ever sent. */
class KeyErrorTest {
    private static final Pattern ROW = Pattern.compile("(?m)^\\| V1[1-4]\\d \\| (\\d+) \\| `([^`]+)` \\| (?!never)");

    @Test
    void numbersAndTexts() throws Exception {
        Map<Integer, String> table = new TreeMap<>();
        ROW.matcher(Files.readString(Path.of("../e2e/src/test/rules/v2.md")))
                .results()
                .forEach(row -> table.put(Integer.parseInt(row.group(1)), row.group(2)));
        Map<Integer, String> errors = new TreeMap<>();
        for (KeyError error : KeyError.values()) {
            errors.put(error.code(), error.message());
        }
        assertThat(errors).isEqualTo(table);
    }
}

package io.kvorum.e2e.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.e2e.fixtures.Page;
import io.kvorum.tck.BrokenRule;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** When a rule does not hold, the contract kit quotes it as its page has it. */
final class PartRulesTest {
    private static final Pattern ROW = Pattern.compile("^\\| ([A-Z]+-\\d+) \\| (.*) \\|$", Pattern.MULTILINE);
    private static final Pattern QUOTED = Pattern.compile("^([A-Z]+-\\d+) \\| (.*) \\| .+$", Pattern.MULTILINE);

    @Test
    void theKitQuotesEachRule() throws IOException {
        List<String> rules = new ArrayList<>();
        for (String port : List.of(
                "storage",
                "wal",
                "consensus",
                "peer-transport",
                "client-transport",
                "exporter",
                "interceptor",
                "authenticator",
                "service")) {
            rules.addAll(
                    rows(ROW, Page.of("docs/plugins/" + port + ".md").text().replace("`", "")));
        }
        try (InputStream quoted = BrokenRule.class.getResourceAsStream("rules.txt")) {
            assertThat(rows(QUOTED, new String(quoted.readAllBytes(), StandardCharsets.UTF_8)))
                    .hasSizeGreaterThan(50)
                    .isEqualTo(rules);
        }
    }

    private static List<String> rows(Pattern form, String text) {
        return form.matcher(text)
                .results()
                .map(row -> row.group(1) + " " + row.group(2))
                .toList();
    }
}

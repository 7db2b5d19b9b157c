package io.kvorum.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** T39. */
final class TableTest {
    private final Table table = new Table("ID", "Status", "hash_revision")
            .row(List.of("1f", "started", "7"))
            .row(List.of("2", "", "12"));

    @Test
    void t39_headingsAreInTheMiddleAndCellsAtTheRight() {
        assertThat(table.text(0)).isEqualTo("""
                ┌────┬─────────┬───────────────┐
                │ ID │ STATUS  │ HASH REVISION │
                ├────┼─────────┼───────────────┤
                │ 1f │ started │             7 │
                │  2 │         │            12 │
                └────┴─────────┴───────────────┘
                """);
    }

    @Test
    void aTableThatIsWiderThanTheWindowIsAList() {
        assertThat(table.text(32)).startsWith("┌");
        assertThat(table.text(31)).isEqualTo("""
                ID             1f
                STATUS         started
                HASH REVISION  7

                ID             2
                STATUS        \s
                HASH REVISION  12
                """);
    }
}

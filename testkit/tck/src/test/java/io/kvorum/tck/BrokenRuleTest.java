package io.kvorum.tck;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.opentest4j.TestAbortedException;

final class BrokenRuleTest {
    private static final String STO2 =
            "STO-2 does not hold: After a crash, the storage recovers to the end of some batch, no earlier than the"
                    + " last completed flush.\nComplete the stage returned by flush() only when all earlier batches"
                    + " are synced, and recover from disk in create().";

    @Test
    void aFailureBeginsWithItsRuleAndWhatToDo() {
        AssertionError failure = new AssertionError("expected 3, was 2");
        Throwable explained = BrokenRule.explained("required_sto2_whatWasFlushedSurvivesACrash", failure);
        assertThat(explained).hasMessage(STO2 + "\nexpected 3, was 2").hasCause(failure);
        assertThat(explained.getStackTrace()).isEqualTo(failure.getStackTrace());
    }

    @Test
    void whatAPartThrowsComesFirst() {
        assertThat(BrokenRule.explained("required_sto2_any", new IOException("no such file")))
                .hasMessage("java.io.IOException: no such file\n" + STO2);
    }

    @Test
    void aTestOfTwoRulesNamesBoth() {
        assertThat(BrokenRule.explained("required_con1_con9_faultsChangeNothing", new AssertionError("x")))
                .hasMessageContainingAll("CON-1 does not hold: ", "CON-9 does not hold: ");
    }

    @Test
    void whatIsSkippedOrHasNoRuleStaysAsItIs() {
        TestAbortedException skipped = new TestAbortedException("the backend is not durable");
        assertThat(BrokenRule.explained("required_sto2_any", skipped)).isSameAs(skipped);
        AssertionError other = new AssertionError("closed twice");
        assertThat(BrokenRule.explained("required_closeMayBeRepeated", other)).isSameAs(other);
    }
}

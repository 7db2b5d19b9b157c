package io.kvorum.ctl.top;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.api.etcdserverpb.Member;
import java.util.List;
import org.junit.jupiter.api.Test;

final class WarningsTest {
    @Test
    void anAlarmIsListedOnceHoweverTheMembersSpaceItsFields() {
        Warnings warnings =
                new Warnings(List.of(Member.newBuilder().setID(7).setName("n1").build()));
        warnings.errors("n1", List.of("memberID:7 alarm:NOSPACE "));
        warnings.errors("n2", List.of("memberID:7  alarm:NOSPACE"));
        assertThat(warnings.lines()).containsExactly("alarm NOSPACE of n1");
    }
}

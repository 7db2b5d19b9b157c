package io.kvorum.tck.consensus;

import io.kvorum.spi.consensus.ConsensusFactory;
import io.kvorum.tck.ContractRun;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** For each rule of consensus with one voter: a part that breaks it fails the rule's test. */
class WrongConsensusTest {
    static class Con2DeliversAgain extends Wrong {
        Con2DeliversAgain() {
            super(ConsensusFlaw.CON_2_DELIVERS_AGAIN);
        }
    }

    static class Con3AppliesBeforeSync extends Wrong {
        Con3AppliesBeforeSync() {
            super(ConsensusFlaw.CON_3_APPLIES_BEFORE_SYNC);
        }
    }

    static class Con4SaysNoAndDoesIt extends Wrong {
        Con4SaysNoAndDoesIt() {
            super(ConsensusFlaw.CON_4_CERTAIN_BUT_WRONG);
        }
    }

    static class Con5StaleReadIndex extends Wrong {
        Con5StaleReadIndex() {
            super(ConsensusFlaw.CON_5_STALE_READ_INDEX);
        }
    }

    static class Con6ReleasesTooMuch extends Wrong {
        Con6ReleasesTooMuch() {
            super(ConsensusFlaw.CON_6_RELEASES_ALL);
        }
    }

    static class Con7ForeignLane extends Wrong {
        Con7ForeignLane() {
            super(ConsensusFlaw.CON_7_FOREIGN_LANE);
        }
    }

    static class Con10WrongTerm extends Wrong {
        Con10WrongTerm() {
            super(ConsensusFlaw.CON_10_WRONG_TERM);
        }
    }

    static class Con12TellsNobody extends Wrong {
        Con12TellsNobody() {
            super(ConsensusFlaw.CON_12_TELLS_NOBODY);
        }
    }

    static class Con12TellsTooEarly extends Wrong {
        Con12TellsTooEarly() {
            super(ConsensusFlaw.CON_12_TELLS_TOO_EARLY);
        }
    }

    static class Con12BeginsAnew extends Wrong {
        Con12BeginsAnew() {
            super(ConsensusFlaw.CON_12_BEGINS_ANEW);
        }
    }

    static class Con13WrongContext extends Wrong {
        Con13WrongContext() {
            super(ConsensusFlaw.CON_13_WRONG_CONTEXT);
        }
    }

    static class Con13ChangesFixedMembership extends Wrong {
        Con13ChangesFixedMembership() {
            super(ConsensusFlaw.CON_13_CHANGES_FIXED_MEMBERSHIP);
        }
    }

    static class Con14ClusterPerAddress extends Wrong {
        Con14ClusterPerAddress() {
            super(ConsensusFlaw.CON_14_CLUSTER_PER_ADDRESS);
        }
    }

    abstract static class Wrong extends ConsensusContract {
        private final ConsensusFlaw flaw;

        Wrong(ConsensusFlaw flaw) {
            this.flaw = flaw;
        }

        @Override
        protected ConsensusFactory factory() {
            return new LoggedConsensusFactory(flaw);
        }
    }

    @TestFactory
    Stream<DynamicTest> eachFlawIsNoticed() {
        return Stream.of(
                notices(Con2DeliversAgain.class, "required_con2_afterARestartEachEntryComesOnceBehindWhatIsApplied"),
                notices(Con3AppliesBeforeSync.class, "required_con3_aFailedSyncStopsTheNodeAndNothingIsApplied"),
                notices(Con3AppliesBeforeSync.class, "required_con3_whatWasAppliedSurvivesACrashAtAnyDurableStep"),
                notices(Con4SaysNoAndDoesIt.class, "required_con4_aCertainFailureIsNeverFollowedByTheCommand"),
                notices(Con5StaleReadIndex.class, "required_con5_theReadIndexCoversEveryWriteAppliedBefore"),
                notices(Con6ReleasesTooMuch.class, "required_con6_theLogKeepsWhatTheMachineHasNotMadeDurable"),
                notices(Con7ForeignLane.class, "required_con7_callbacksComeOneAtATimeOnTheMachinesLane"),
                notices(Con10WrongTerm.class, "required_con10_entriesCarryTheTermThatIsLed"),
                notices(Con12TellsNobody.class, "required_con12_othersMayRelyOnTheMemberBeforeItsFirstEntryIsApplied"),
                notices(
                        Con12TellsTooEarly.class,
                        "required_con12_whatIsDurableBeforeTheFirstPromiseIsEnoughForARestart"),
                notices(Con12BeginsAnew.class, "required_con12_aMemberThatHasPromisedDoesNotStartWithoutItsLog"),
                notices(
                        Con13ChangesFixedMembership.class,
                        "required_con13_aChangeOfMembershipIsAnEntryWithItsContextOrNone"),
                notices(Con13WrongContext.class, "required_con13_aChangeOfMembershipIsAnEntryWithItsContextOrNone"),
                notices(
                        Con14ClusterPerAddress.class,
                        "required_con14_suppliedIdentitiesShareTheClusterAndNothingElse"));
    }

    private static DynamicTest notices(Class<?> wrong, String test) {
        return ContractRun.notices(LoggedConsensusContractTest.class, wrong, test);
    }
}

package io.kvorum.tck.client;

import io.kvorum.spi.client.ClientTransport;
import io.kvorum.spi.client.ClientTransportContext;
import io.kvorum.spi.client.ClientTransportFactory;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.config.ConfigKey;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.tck.ContractRun;
import io.kvorum.tck.ThreadedRuntime;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** For each rule of client transports: a part that breaks it fails the rule's test. */
@Tag("deep")
class WrongClientTransportTest {
    abstract static class Wrong extends InProcessContractTest {
        private final ClientFlaw flaw;

        Wrong(ClientFlaw flaw) {
            this.flaw = flaw;
        }

        @Override
        protected ClientTransportFactory factory() {
            return new WrongFactory(super.factory(), flaw);
        }

        /** What a wrong transport never does need not be waited for. */
        @Override
        protected int patienceSeconds() {
            return 2;
        }
    }

    private record WrongFactory(ClientTransportFactory right, ClientFlaw flaw) implements ClientTransportFactory {
        @Override
        public String name() {
            return "wrong";
        }

        @Override
        public List<ConfigKey<?>> configKeys() {
            return right.configKeys();
        }

        @Override
        public ClientTransport create(Config config, ClientTransportContext context) {
            NodeRuntime runtime = flaw == ClientFlaw.CLI_11_COUNTS_NO_MEMORY
                    ? new ThreadedRuntime(context.runtime().directory())
                    : context.runtime();
            int requestBytesMax =
                    flaw == ClientFlaw.CLI_11_READS_ANY_LENGTH ? Integer.MAX_VALUE / 2 : context.requestBytesMax();
            ClientTransportContext told = new FixedClientContext(runtime, context.endpoints(), requestBytesMax);
            return new WrongClientTransport(
                    right.create(config, told), flaw, context.runtime().clientMemory());
        }
    }

    static class Cli1HasTwoTables extends Wrong {
        Cli1HasTwoTables() {
            super(ClientFlaw.CLI_1_HAS_TWO_TABLES);
        }
    }

    static class Cli1AcknowledgesFailedPuts extends PublishOnlyContractTest {
        @Override
        protected ClientTransportFactory factory() {
            return new WrongFactory(super.factory(), ClientFlaw.CLI_1_ACKNOWLEDGES_FAILED_PUTS);
        }
    }

    static class Cli1EndsStreamsWithoutAWord extends Wrong {
        Cli1EndsStreamsWithoutAWord() {
            super(ClientFlaw.CLI_1_ENDS_STREAMS_WITHOUT_A_WORD);
        }
    }

    static class Cli2TellsNobody extends Wrong {
        Cli2TellsNobody() {
            super(ClientFlaw.CLI_2_TELLS_NOBODY);
        }
    }

    static class Cli2LeavesWatchesOpen extends Wrong {
        Cli2LeavesWatchesOpen() {
            super(ClientFlaw.CLI_2_LEAVES_WATCHES_OPEN);
        }
    }

    static class Cli2ReadsAnotherClock extends Wrong {
        Cli2ReadsAnotherClock() {
            super(ClientFlaw.CLI_2_READS_ANOTHER_CLOCK);
        }
    }

    static class Cli3KeepsEverything extends Wrong {
        Cli3KeepsEverything() {
            super(ClientFlaw.CLI_3_KEEPS_EVERYTHING);
        }
    }

    static class Cli3TakesWhatItRefuses extends Wrong {
        Cli3TakesWhatItRefuses() {
            super(ClientFlaw.CLI_3_TAKES_WHAT_IT_REFUSES);
        }
    }

    static class Cli4CallsOneAfterTheOther extends Wrong {
        Cli4CallsOneAfterTheOther() {
            super(ClientFlaw.CLI_4_CALLS_ONE_AFTER_THE_OTHER);
        }
    }

    static class Cli5WaitsForItsReader extends Wrong {
        Cli5WaitsForItsReader() {
            super(ClientFlaw.CLI_5_WAITS_FOR_ITS_READER);
        }
    }

    static class Cli6AnswersTooEarly extends Wrong {
        Cli6AnswersTooEarly() {
            super(ClientFlaw.CLI_6_ANSWERS_TOO_EARLY);
        }
    }

    static class Cli6MakesServicesUp extends Wrong {
        Cli6MakesServicesUp() {
            super(ClientFlaw.CLI_6_MAKES_SERVICES_UP);
        }
    }

    static class Cli7NamesNoAddress extends Wrong {
        Cli7NamesNoAddress() {
            super(ClientFlaw.CLI_7_NAMES_NO_ADDRESS);
        }
    }

    static class Cli8EndsCallsAtOnce extends Wrong {
        Cli8EndsCallsAtOnce() {
            super(ClientFlaw.CLI_8_ENDS_CALLS_AT_ONCE);
        }
    }

    static class Cli8WaitsForEver extends Wrong {
        Cli8WaitsForEver() {
            super(ClientFlaw.CLI_8_WAITS_FOR_EVER);
        }
    }

    static class Cli8ForgetsStreams extends Wrong {
        Cli8ForgetsStreams() {
            super(ClientFlaw.CLI_8_FORGETS_STREAMS);
        }
    }

    static class Cli9ClosesNothing extends Wrong {
        Cli9ClosesNothing() {
            super(ClientFlaw.CLI_9_CLOSES_NOTHING);
        }
    }

    static class Cli9ClosesOnce extends Wrong {
        Cli9ClosesOnce() {
            super(ClientFlaw.CLI_9_CLOSES_ONCE);
        }
    }

    static class Cli10HidesTheCaller extends Wrong {
        Cli10HidesTheCaller() {
            super(ClientFlaw.CLI_10_HIDES_THE_CALLER);
        }
    }

    static class Cli11ReadsAnyLength extends Wrong {
        Cli11ReadsAnyLength() {
            super(ClientFlaw.CLI_11_READS_ANY_LENGTH);
        }
    }

    static class Cli11CountsNoMemory extends Wrong {
        Cli11CountsNoMemory() {
            super(ClientFlaw.CLI_11_COUNTS_NO_MEMORY);
        }
    }

    static class Cli12KeepsMemory extends Wrong {
        Cli12KeepsMemory() {
            super(ClientFlaw.CLI_12_KEEPS_MEMORY);
        }
    }

    static class Cli13IgnoresDemand extends Wrong {
        Cli13IgnoresDemand() {
            super(ClientFlaw.CLI_13_IGNORES_DEMAND);
        }
    }

    @TestFactory
    Stream<DynamicTest> eachFlawIsNoticed() {
        return Stream.of(
                notices(Cli1HasTwoTables.class, "required_cli1_everyErrorReachesTheClientInOneForm"),
                notices(Cli1AcknowledgesFailedPuts.class, "required_cli1_everyErrorReachesTheClientInOneForm"),
                notices(Cli1EndsStreamsWithoutAWord.class, "optional_cli1_aStreamEndsWithItsError"),
                notices(Cli2TellsNobody.class, "required_cli2_aClientThatVanishesCancelsItsCall"),
                notices(Cli2TellsNobody.class, "optional_cli2_aCallThatIsGivenUpIsCancelledAndTheConnectionGoesOn"),
                notices(Cli2TellsNobody.class, "optional_cli2_aCallEndsAtItsDeadline"),
                notices(Cli2LeavesWatchesOpen.class, "optional_cli2_aWatchEndsWithItsClient"),
                notices(Cli2ReadsAnotherClock.class, "optional_cli2_aDeadlineIsAReadingOfTheNodesClock"),
                notices(Cli3KeepsEverything.class, "optional_cli3_aSlowReaderSlowsNobodyElseAndMissesNothing"),
                notices(Cli3TakesWhatItRefuses.class, "optional_cli3_aSlowReaderSlowsNobodyElseAndMissesNothing"),
                notices(Cli4CallsOneAfterTheOther.class, "required_cli4_callsThatWaitHoldNoOtherUp"),
                notices(Cli5WaitsForItsReader.class, "required_cli5_anAnswerDoesNotWaitForItsReader"),
                notices(Cli6AnswersTooEarly.class, "required_cli6_callsBeforeServeWaitAndAreAnswered"),
                notices(Cli6MakesServicesUp.class, "required_cli6_aServiceThatIsAbsentIsUnimplemented"),
                notices(Cli7NamesNoAddress.class, "required_cli7_anAddressInUseIsNamed"),
                notices(Cli8EndsCallsAtOnce.class, "required_cli8_drainTakesNoNewCallsAndAnswersThoseUnderWay"),
                notices(Cli8WaitsForEver.class, "required_cli8_drainEndsTheRestAtItsLimit"),
                notices(Cli8ForgetsStreams.class, "optional_cli8_drainEndsStreams"),
                notices(Cli9ClosesNothing.class, "required_cli9_closeEndsCallsUnderWayAndMayBeRepeated"),
                notices(Cli9ClosesOnce.class, "required_cli9_closeNeedsNoBind"),
                notices(Cli10HidesTheCaller.class, "required_cli10_theServiceLearnsWhereACallComesFrom"),
                notices(Cli10HidesTheCaller.class, "optional_cli10_theTokenIsPassedOnAsItCame"),
                notices(Cli11ReadsAnyLength.class, "required_cli11_aRequestThatIsTooLargeDoesNotReachItsService"),
                notices(Cli11CountsNoMemory.class, "required_cli11_aRequestWithoutMemoryDoesNotReachItsService"),
                notices(Cli11CountsNoMemory.class, "required_cli12_whatTheServiceTookIsGivenBackWhenTheAnswerHasLeft"),
                notices(Cli12KeepsMemory.class, "required_cli12_whatTheServiceTookIsGivenBackWhenTheAnswerHasLeft"),
                notices(Cli12KeepsMemory.class, "required_cli12_anAbortedCallKeepsNothing"),
                notices(Cli13IgnoresDemand.class, "optional_cli13_aStreamWithoutDemandIsNotRead"));
    }

    private static DynamicTest notices(Class<?> wrong, String test) {
        return ContractRun.notices(InProcessContractTest.class, wrong, test);
    }
}

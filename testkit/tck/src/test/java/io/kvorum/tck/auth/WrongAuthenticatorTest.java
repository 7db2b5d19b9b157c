package io.kvorum.tck.auth;

import io.kvorum.spi.auth.Credential;
import io.kvorum.spi.auth.Identity;
import io.kvorum.tck.Await;
import io.kvorum.tck.ContractRun;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** An authenticator that breaks a rule fails the test of that rule. */
class WrongAuthenticatorTest {
    /** For implementations that never respond, so that the timeout can be short. */
    abstract static class Hanging extends PasswordTableContractTest {
        @Override
        protected Duration timeout() {
            return Duration.ofSeconds(1);
        }
    }

    static class Aut1IsAlreadyExpired extends PasswordTableContractTest {
        Aut1IsAlreadyExpired() {
            table = new PasswordTable() {
                @Override
                Identity identity(String user, String role) {
                    return new Identity(user, Set.of(role), false, Instant.EPOCH);
                }
            };
        }
    }

    static class Aut2AcceptsAnEmptyPassword extends PasswordTableContractTest {
        Aut2AcceptsAnEmptyPassword() {
            table = new PasswordTable() {
                @Override
                boolean matches(Credential.Password login) {
                    return login.password().isEmpty() || super.matches(login);
                }
            };
        }
    }

    static class Aut2ThrowsForTokens extends PasswordTableContractTest {
        Aut2ThrowsForTokens() {
            table = new PasswordTable() {
                @Override
                public CompletionStage<Optional<Identity>> authenticate(Credential credential) {
                    return super.authenticate((Credential.Password) credential);
                }
            };
        }
    }

    static class Aut3SharesOneResult extends PasswordTableContractTest {
        Aut3SharesOneResult() {
            table = new PasswordTable() {
                private final CompletableFuture<Optional<Identity>> shared = new CompletableFuture<>();

                @Override
                public CompletionStage<Optional<Identity>> authenticate(Credential credential) {
                    super.authenticate(credential)
                            .toCompletableFuture()
                            .join()
                            .ifPresent(identity -> shared.complete(Optional.of(identity)));
                    return shared;
                }
            };
        }
    }

    static class Aut4Blocks extends Hanging {
        Aut4Blocks() {
            table = new PasswordTable() {
                @Override
                CompletionStage<Optional<Identity>> whileStalled(Credential.Password login) {
                    return Await.result(new CompletableFuture<>());
                }
            };
        }
    }

    static class Aut4AcceptsDuringAnOutage extends PasswordTableContractTest {
        Aut4AcceptsDuringAnOutage() {
            table = new PasswordTable() {
                @Override
                CompletionStage<Optional<Identity>> whileStalled(Credential.Password login) {
                    return CompletableFuture.completedFuture(Optional.of(identity(login.user(), "reader")));
                }
            };
        }
    }

    static class Aut4RevealsThePassword extends PasswordTableContractTest {
        Aut4RevealsThePassword() {
            table = new PasswordTable() {
                @Override
                CompletionStage<Optional<Identity>> whileStalled(Credential.Password login) {
                    return CompletableFuture.failedFuture(new IOException("cannot verify " + login.password()));
                }
            };
        }
    }

    static class Aut5TrustsTheGroupName extends PasswordTableContractTest {
        Aut5TrustsTheGroupName() {
            table = new PasswordTable() {
                @Override
                Identity identity(String user, String role) {
                    return new Identity(user, Set.of(role), role.equals("root"), Instant.MAX);
                }
            };
        }
    }

    static class Aut6AbandonsPendingResults extends Hanging {
        Aut6AbandonsPendingResults() {
            table = new PasswordTable() {
                @Override
                CompletionStage<Optional<Identity>> whileStalled(Credential.Password login) {
                    return new CompletableFuture<>();
                }
            };
        }
    }

    @TestFactory
    Stream<DynamicTest> eachFlawIsNoticed() {
        return Stream.of(
                notices(Aut1IsAlreadyExpired.class, "required_aut1_aValidCredentialYieldsItsUserAndRoles"),
                notices(Aut2AcceptsAnEmptyPassword.class, "required_aut2_anInvalidCredentialYieldsAnEmptyResult"),
                notices(Aut2ThrowsForTokens.class, "required_aut2_anInvalidCredentialYieldsAnEmptyResult"),
                notices(Aut3SharesOneResult.class, "required_aut3_overlappingCallsGetTheirOwnResults"),
                notices(Aut4Blocks.class, "required_aut4_anUnresponsiveOutsideSystemBlocksNoCallAndRevealsNoSecret"),
                notices(
                        Aut4AcceptsDuringAnOutage.class,
                        "required_aut4_anUnresponsiveOutsideSystemBlocksNoCallAndRevealsNoSecret"),
                notices(
                        Aut4RevealsThePassword.class,
                        "required_aut4_anUnresponsiveOutsideSystemBlocksNoCallAndRevealsNoSecret"),
                notices(Aut5TrustsTheGroupName.class, "required_aut5_theNameRootGrantsNothing"),
                notices(Aut6AbandonsPendingResults.class, "required_aut6_closeIsRepeatableAndPendingResultsComplete"));
    }

    private static DynamicTest notices(Class<?> wrong, String test) {
        return ContractRun.notices(PasswordTableContractTest.class, wrong, test);
    }
}

package io.kvorum.examples.units;

import io.kvorum.spi.auth.AuthenticatorFactory;
import io.kvorum.spi.auth.Credential;
import io.kvorum.tck.auth.AuthenticatorContract;
import io.kvorum.tck.certificate.TestAuthority;
import java.util.List;

final class UnitsContractTest extends AuthenticatorContract {
    private final TestAuthority ca = new TestAuthority("ca");

    @Override
    protected AuthenticatorFactory factory() {
        return new UnitsPlugin.Factory();
    }

    @Override
    protected Credential credential(String user, String role) {
        return certificate(user + ",OU=" + role);
    }

    @Override
    protected List<Credential> invalidCredentials() {
        return List.of(certificate("alice"), certificate("alice,CN=bob,OU=reader"));
    }

    private Credential certificate(String subjectAfterCn) {
        return new Credential.Certificate(List.of(ca.issue(subjectAfterCn).certificate()));
    }
}

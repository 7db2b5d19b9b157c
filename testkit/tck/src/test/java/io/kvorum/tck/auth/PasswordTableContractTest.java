package io.kvorum.tck.auth;

import io.kvorum.spi.auth.Authenticator;
import io.kvorum.spi.auth.AuthenticatorContext;
import io.kvorum.spi.auth.AuthenticatorFactory;
import io.kvorum.spi.auth.Credential;
import io.kvorum.spi.config.Config;
import java.util.List;

class PasswordTableContractTest extends AuthenticatorContract {
    PasswordTable table = new PasswordTable();

    @Override
    protected AuthenticatorFactory factory() {
        return new AuthenticatorFactory() {
            @Override
            public String name() {
                return "table";
            }

            @Override
            public Authenticator create(Config config, AuthenticatorContext context) {
                return table;
            }
        };
    }

    @Override
    protected Credential credential(String user, String role) {
        return new Credential.Password(user, PasswordTable.passwordOf(user));
    }

    @Override
    protected List<Credential> invalidCredentials() {
        return List.of(new Credential.Password("alice", PasswordTable.passwordOf("bob")));
    }

    @Override
    protected void stallOutsideSystem() {
        table.stalled = true;
    }
}

package io.kvorum.state.auth;

import io.kvorum.api.answer.Header;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.state.part.Handler;
import io.kvorum.state.part.Replacement;
import io.kvorum.state.part.ReplicatedPart;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The users, the roles, whether they count, and who has logged in. */
public final class AuthPart implements ReplicatedPart {
    private final AuthStore store;
    private final IssuedTokens tokens;
    private final Supplier<Header> header;

    /**
     * @param tokens hear of logins
     * @param header of this member with the newest revision of the keys, published or not (R20h)
     */
    public AuthPart(AuthStore store, IssuedTokens tokens, Supplier<Header> header) {
        this.store = store;
        this.tokens = tokens;
        this.header = header;
    }

    @Override
    public List<Keyspace> keyspaces() {
        return List.of(AuthRows.KEYSPACE);
    }

    /** An alarm for corruption stops none of them, as in etcd (R305). */
    @Override
    public List<Handler<?, ?>> handlers() {
        return Stream.of(
                        new SwitchOperations(store, tokens, header).handlers(),
                        new UserOperations(store, tokens, header).handlers(),
                        new RoleOperations(store, header).handlers())
                .<Handler<?, ?>>flatMap(List::stream)
                .<Handler<?, ?>>map(Handler::evenDuringCorruption)
                .toList();
    }

    @Override
    public void publish() {
        store.publish();
    }

    @Override
    public Replacement beginReplacement() {
        return AuthRows.reader(view -> {
            store.replace(view);
            // Their users may have gone, or have another password, in entries that this member does not see.
            tokens.forgetAll();
        });
    }
}

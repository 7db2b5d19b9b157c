package io.kvorum.state.v2.auth;

import com.google.protobuf.InvalidProtocolBufferException;
import io.kvorum.api.v2pb.StoredRole;
import io.kvorum.api.v2pb.StoredSwitch;
import io.kvorum.api.v2pb.StoredUser;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.StorageCorruptionException;
import io.kvorum.state.part.Replacement;
import java.util.function.Consumer;

/** Users and roles as they are written in the rows. */
final class StoredAuth implements Replacement {
    private final Consumer<AuthState> takeOver;
    private AuthState state = AuthState.NONE;

    /** @param takeOver gets the whole */
    StoredAuth(Consumer<AuthState> takeOver) {
        this.takeOver = takeOver;
    }

    @Override
    public void add(Keyspace keyspace, Bytes key, Bytes value) {
        String name = key.slice(1, key.length() - 1).toUtf8();
        try {
            switch (key.get(0)) {
                case AuthRows.ROLE ->
                    state = state.withRoles(state.roles().plus(name, StoredRole.parseFrom(value.toByteBuffer())));
                case AuthRows.SWITCH ->
                    state = state.turned(
                            StoredSwitch.parseFrom(value.toByteBuffer()).getEnabled());
                case AuthRows.USER ->
                    state = state.withUsers(state.users().plus(name, StoredUser.parseFrom(value.toByteBuffer())));
                default -> throw new StorageCorruptionException("unknown row " + key + " in keyspace v2auth", null);
            }
        } catch (InvalidProtocolBufferException damaged) {
            throw new StorageCorruptionException("cannot parse a row in keyspace v2auth", damaged);
        }
    }

    @Override
    public void takeOver() {
        takeOver.accept(state);
    }
}

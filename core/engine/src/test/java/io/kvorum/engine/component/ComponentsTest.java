package io.kvorum.engine.component;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.state.mvcc.key.RevisionChanges;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ComponentsTest {
    private final List<String> heard = new ArrayList<>();
    private final Components components = new Components();

    /** One that cares for the state and for leadership, and for nothing else. */
    private Component named(String name) {
        return new Component() {
            @Override
            public void onApplied(List<RevisionChanges> changes) {
                heard.add(name + " looks");
            }

            @Override
            public void onLeading(long term) {
                heard.add(name + " leads " + term);
            }

            @Override
            public void close() {
                heard.add(name + " ends");
            }
        };
    }

    @Test
    void eachHearsInTheOrderOfTheList() {
        components.add(named("a"), named("b"));
        components.add(named("c"));
        components.onLeading(7);
        components.onLeaderChanged(Optional.empty());
        components.onFollowing();
        components.close();
        assertThat(heard).containsExactly("a leads 7", "b leads 7", "c leads 7", "a ends", "b ends", "c ends");
    }

    @Test
    void whoeverLooksAtTheStateAfterEntriesLooksAtItAfterASnapshot() {
        components.add(named("a"));
        components.onReset();
        assertThat(heard).containsExactly("a looks");
    }
}

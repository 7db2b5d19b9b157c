package io.kvorum.state.v2.auth;

import java.util.List;
import java.util.TreeSet;
import java.util.function.Function;

/** A list of names with others granted and revoked; sorted, each once (V192, V201). */
final class MergedNames {
    private final TreeSet<String> names;

    MergedNames(List<String> before) {
        names = new TreeSet<>(before);
    }

    /** @param complaint what to say of a name that is there already */
    MergedNames grant(List<String> granted, Function<String, AuthRefusal> complaint) {
        for (String name : granted) {
            if (!names.add(name)) {
                throw complaint.apply(name);
            }
        }
        return this;
    }

    /** @param complaint what to say of a name that is not there; null if that does not matter */
    MergedNames revoke(List<String> revoked, Function<String, AuthRefusal> complaint) {
        for (String name : revoked) {
            if (!names.remove(name) && complaint != null) {
                throw complaint.apply(name);
            }
        }
        return this;
    }

    List<String> toList() {
        return List.copyOf(names);
    }
}

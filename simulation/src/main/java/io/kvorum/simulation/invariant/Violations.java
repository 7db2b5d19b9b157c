package io.kvorum.simulation.invariant;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Sentences about broken promises, in the order in which they were noticed; the first few count. */
public final class Violations {
    private static final int KEPT = 20;

    private final List<String> sentences = new ArrayList<>();
    private final Consumer<String> listener;
    private OptionalLong firstEntry = OptionalLong.empty();

    /** @param listener hears of each one when it is noticed */
    public Violations(Consumer<String> listener) {
        this.listener = listener;
    }

    public void add(String sentence) {
        if (sentences.size() < KEPT) {
            sentences.add(sentence);
            listener.accept("VIOLATION " + sentence);
        }
    }

    /** The same for a violation that concerns the entry at an index. */
    void add(String sentence, long index) {
        if (sentences.isEmpty()) {
            firstEntry = OptionalLong.of(index);
        }
        add(sentence);
    }

    /** The index of the entry that the first violation concerns, if there is one. */
    public OptionalLong firstEntry() {
        return firstEntry;
    }

    /** Returns whether any was removed. */
    public boolean removeIf(Predicate<String> excused) {
        return sentences.removeIf(excused);
    }

    public boolean isEmpty() {
        return sentences.isEmpty();
    }

    public List<String> sentences() {
        return List.copyOf(sentences);
    }
}

package io.kvorum.server.config.source;

import java.util.ArrayList;
import java.util.List;

/** Collects what is wrong or odd while settings are read; one thread. */
public final class Findings {
    private final List<Problem> problems = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private final List<String> foundingProblems = new ArrayList<>();

    public void commandLine(String message) {
        problems.add(new Problem(true, message));
    }

    public void refuse(String message) {
        problems.add(new Problem(false, message));
    }

    /** Reports a problem that only stops a member that is about to found a cluster. */
    public void refuseFounding(String message) {
        foundingProblems.add(message);
    }

    public List<String> foundingProblems() {
        return foundingProblems;
    }

    public void warn(String message) {
        warnings.add(message);
    }

    public List<Problem> problems() {
        return problems;
    }

    public List<String> warnings() {
        return warnings;
    }

    public void throwIfAny() {
        if (!problems.isEmpty()) {
            throw new ConfigurationException(problems);
        }
    }
}

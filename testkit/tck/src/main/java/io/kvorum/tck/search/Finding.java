package io.kvorum.tck.search;

import java.io.PrintWriter;
import java.io.Serializable;
import java.io.StringWriter;

/** A violated rule. It holds texts, because it may come from another process, and a plug-in's exception need not be serializable. */
record Finding(String rule, String message, String stackTrace, boolean hung) implements Serializable {
    static Finding of(String rule, Throwable failure, boolean hung) {
        StringWriter trace = new StringWriter();
        failure.printStackTrace(new PrintWriter(trace));
        return new Finding(rule, describe(failure), trace.toString(), hung);
    }

    /** Names the class only of an exception that is not a failed check. */
    static String describe(Throwable failure) {
        return failure instanceof AssertionError ? String.valueOf(failure.getMessage()) : failure.toString();
    }

    Finding withMessage(String newMessage) {
        return new Finding(rule, newMessage, stackTrace, hung);
    }
}

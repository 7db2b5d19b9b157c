package io.kvorum.state.v2;

import io.kvorum.api.v2.ActionNames;
import io.kvorum.api.v2.KeyAnswer;
import io.kvorum.api.v2.KeyNode;

/** Answers as texts that a test can compare: {@code set /a=1 @4/4 before /a=0 @3/3}. */
final class KeyTexts {
    private KeyTexts() {}

    static String of(KeyAnswer answer) {
        if (answer instanceof KeyAnswer.Event event) {
            return ActionNames.of(event.action()) + " " + of(event.node())
                    + (event.previous() == null ? "" : " before " + of(event.previous()));
        }
        if (answer instanceof KeyAnswer.Refusal refusal) {
            return refusal.error().code() + " " + refusal.cause() + " @" + refusal.index();
        }
        return "waiting @" + answer.index();
    }

    static String of(KeyNode node) {
        StringBuilder text = new StringBuilder(node.key());
        text.append(node.directory() ? "/" : "");
        if (node.value() != null) {
            text.append('=').append(node.value());
        }
        if (node.expiration() != 0) {
            text.append(" until ").append(node.expiration()).append(" ttl ").append(node.ttl());
        }
        text.append(" @").append(node.modifiedIndex()).append('/').append(node.createdIndex());
        String separator = " [";
        for (KeyNode child : node.nodes()) {
            text.append(separator).append(of(child));
            separator = ", ";
        }
        return separator.equals(" [") ? text.toString() : text.append(']').toString();
    }
}

package io.kvorum.server.config.source;

import io.kvorum.server.config.setting.NameRule;
import io.kvorum.server.config.setting.SettingCatalog;
import io.kvorum.spi.config.ConfigKey;
import java.util.Optional;
import java.util.function.Predicate;

/** Decides about keys and variables that name no setting. Ignoring a misspelt one could cost a restriction or the data directory. */
record UnknownNames(SettingCatalog catalog, Findings findings) {
    /**
     * The file is the member's own, and a key of a missing plug-in can be a restriction or a backup.
     *
     * @param place the file and the line
     */
    void fileKey(String place, String key) {
        String hint = catalog.fileHint(key);
        findings.refuse("error loading config file " + place + ": " + Secrets.word(key) + " is not a known setting"
                + (hint.isEmpty() ? "; remove it, or install the plug-in that it belongs to" : hint));
    }

    /**
     * Scripts and other programs have their own such variables, and Kubernetes makes some for a service named etcd or kvorum. So a variable
     * is refused only if it is one typing error away from a setting that protects data or access, and would have changed that setting.
     */
    void variable(String variable, String name, String value, Predicate<String> isGiven) {
        Optional<String> meant = catalog.misspelling(name);
        String message = "unrecognized environment variable " + variable;
        if (meant.filter(setting -> protects(setting, variable) && !isGiven.test(setting) && changes(setting, value))
                .isPresent()) {
            findings.refuse(message + "; use --" + meant.get() + " or its variable instead, or unset " + variable);
        } else {
            findings.warn(message
                    + meant.map(near -> "; did you mean --" + near + "?").orElse(""));
        }
    }

    /** Any setting of a plug-in may be a restriction. Single words, such as archive and archives, resemble each other too often. */
    private boolean protects(String setting, String variable) {
        NameRule.Action action = NameRule.of(setting, catalog).action();
        return action == NameRule.Action.PROTECT
                || action == NameRule.Action.REQUIRE_VALUE
                || (variable.startsWith("KVORUM_")
                        && setting.contains("-")
                        && catalog.table().find(setting).isEmpty());
    }

    private boolean changes(String setting, String value) {
        Optional<? extends ConfigKey<?>> key = catalog.keyOf(setting);
        try {
            return !value.isBlank()
                    && (key.isEmpty()
                            || !key.get()
                                    .defaultValue()
                                    .equals(Optional.of(key.get().parse(GivenValues.trimmed(value)))));
        } catch (IllegalArgumentException ofAnotherKind) {
            return false;
        }
    }
}

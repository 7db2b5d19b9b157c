package io.kvorum.e2e.client.ctl;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A command line of the shell that only runs etcdctl, so that no shell is needed.
 *
 * @param variables that stand before the command
 * @param arguments of etcdctl
 * @param errorsToOutput whether {@code 2>&1} is there
 */
record ShellWords(Map<String, String> variables, List<String> arguments, boolean errorsToOutput) {
    private static final String OF_THE_SHELL = "$`;&|<>()*?[]{}~#";

    /** Empty if the line has anything that only a shell understands. */
    static Optional<ShellWords> parse(String line) {
        String command = line.strip();
        boolean both = command.endsWith(" 2>&1");
        if (both) {
            command = command.substring(0, command.length() - " 2>&1".length());
        }
        Optional<List<String>> words = words(command);
        if (words.isEmpty()) {
            return Optional.empty();
        }
        Map<String, String> variables = new LinkedHashMap<>();
        int at = 0;
        while (at < words.get().size() && words.get().get(at).matches("[A-Z_]+=(?s:.*)")) {
            String[] assignment = words.get().get(at++).split("=", 2);
            variables.put(assignment[0], assignment[1]);
        }
        if (at == words.get().size() || !words.get().get(at).equals("etcdctl")) {
            return Optional.empty();
        }
        return Optional.of(new ShellWords(
                variables, words.get().subList(at + 1, words.get().size()), both));
    }

    private static Optional<List<String>> words(String line) {
        List<String> words = new ArrayList<>();
        StringBuilder word = new StringBuilder();
        boolean isOpen = false;
        char quote = 0;
        for (int i = 0; i < line.length(); i++) {
            char character = line.charAt(i);
            if (quote != 0) {
                if (character == quote) {
                    quote = 0;
                } else if (quote == '"' && "$`\\".indexOf(character) >= 0) {
                    return Optional.empty();
                } else {
                    word.append(character);
                }
            } else if (character == '"' || character == '\'') {
                quote = character;
                isOpen = true;
            } else if (character == ' ') {
                if (isOpen) {
                    words.add(word.toString());
                    word.setLength(0);
                    isOpen = false;
                }
            } else if (OF_THE_SHELL.indexOf(character) >= 0 || character == '\\') {
                return Optional.empty();
            } else {
                word.append(character);
                isOpen = true;
            }
        }
        if (isOpen) {
            words.add(word.toString());
        }
        return Optional.of(words);
    }
}

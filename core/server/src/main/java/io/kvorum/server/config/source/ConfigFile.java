package io.kvorum.server.config.source;

import io.kvorum.formats.FileText;
import io.kvorum.server.config.setting.SettingCatalog;
import io.kvorum.spi.config.ConfigKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/** Settings from a file in YAML, or JSON, which is YAML (C4, C5). Blocks are joined by dots: {@code block.key}. */
public final class ConfigFile {
    private static final ConfigKey<Long> WHOLE_NUMBER =
            ConfigKey.number("number", 0, Long.MIN_VALUE, Long.MAX_VALUE, "A whole number.");

    /** No setting is in more blocks, so what is deeper is none, and a block that contains itself comes to an end. */
    private static final int BLOCKS_MAX = 4;

    private static final long PLAUSIBLE_NANOSECONDS = 1_000_000;

    private final String name;
    private final Map<String, NodeTuple> entries = new LinkedHashMap<>();
    private final Findings findings;

    private ConfigFile(String name, Findings findings) {
        this.name = name;
        this.findings = findings;
    }

    /** Reads a file; one that cannot be read or understood is reported and counts as empty. */
    public static ConfigFile read(String name, Findings findings) {
        ConfigFile file = new ConfigFile(name, findings);
        try {
            new YamlText(name, findings)
                    .read(FileText.decode(Files.readAllBytes(Path.of(name))))
                    .ifPresent(settings -> file.collect("", settings, BLOCKS_MAX));
        } catch (IOException unreadable) {
            findings.refuse("error loading config file " + name + ": " + unreadable);
        } catch (IllegalArgumentException | YAMLException noText) {
            findings.refuse("error loading config file " + name + ": " + noText.getMessage());
        }
        return file;
    }

    private void collect(String prefix, MappingNode block, int depth) {
        warnOfRepetitions(prefix, block);
        new Merging().merge(block);
        for (NodeTuple entry : block.getValue()) {
            if (!(entry.getKeyNode() instanceof ScalarNode keyNode)) {
                findings.warn("ignoring a key in " + name + " that is not a string");
                continue;
            }
            String key = prefix + InvisibleCharacters.trimmed(keyNode.getValue());
            entries.put(key, entry);
            if (entry.getValueNode() instanceof MappingNode inner && depth > 0) {
                collect(key + ".", inner, depth - 1);
            }
        }
    }

    /** The library drops the first ones when it merges. */
    private void warnOfRepetitions(String prefix, MappingNode block) {
        Set<String> seen = new HashSet<>();
        for (NodeTuple entry : block.getValue()) {
            if (entry.getKeyNode() instanceof ScalarNode key
                    && !seen.add(key.getValue().toLowerCase(Locale.ROOT))) {
                findings.warn(prefix + key.getValue() + " appears twice in " + name + "; the last value is used");
            }
        }
    }

    public Map<String, Given> settings(SettingCatalog catalog, Findings findings) {
        Map<String, Given> given = new LinkedHashMap<>();
        entries.forEach((fileKey, entry) -> {
            Node node = entry.getValueNode();
            if (FileValue.isEmpty(node)) {
                return;
            }
            int line = entry.getKeyNode().getStartMark().getLine() + 1;
            String place = "error loading config file " + name + ": line " + line + ": " + fileKey;
            String lowerCase = fileKey.toLowerCase(Locale.ROOT);
            Optional<String> setting = settingName(fileKey, catalog).or(() -> settingName(lowerCase, catalog));
            if (setting.isPresent() && FileValue.isFlat(node)) {
                FileValue value = FileValue.of(node);
                if (node instanceof SequenceNode && value.hasComma()) {
                    findings.warn(fileKey + " in " + name + " (line " + line
                            + ") has a list item with a comma, which is read as several items");
                }
                String text = text(setting.get(), value, line, catalog, findings);
                String former = catalog.isText(setting.get()) ? value.formerText() : text;
                given.put(
                        setting.get(),
                        new Given(setting.get(), text, new Origin(Origin.Source.FILE, name), former, line));
            } else if (setting.isPresent()) {
                findings.refuse(place + " must be a value or a list of values, not a mapping or a nested list;"
                        + " write pairs as name=value, and quote a value that contains \": \" or begins with {");
            } else if (node instanceof MappingNode) {
                // Its keys are entries of their own.
            } else if (isBlock(lowerCase, catalog)) {
                findings.refuse(
                        place
                                + " must be a mapping; write its settings below it as indented \"name: value\" lines, without dashes");
            } else {
                findings.warn("unknown setting " + InvisibleCharacters.shown(fileKey) + " in " + name + " is ignored"
                        + (catalog.knows(fileKey) ? placeOfFlag(fileKey, catalog) : catalog.hint(fileKey)));
            }
        });
        return given;
    }

    private static String placeOfFlag(String flag, SettingCatalog catalog) {
        return catalog.table()
                .find(flag)
                .flatMap(setting -> setting.fileKey())
                .map(key -> "; in the file, it is " + key)
                .orElse("; it is available only as a flag");
    }

    private static boolean isBlock(String fileKey, SettingCatalog catalog) {
        return catalog.table().settings().stream()
                .flatMap(setting -> setting.fileKey().stream())
                .anyMatch(key -> key.startsWith(fileKey + "."));
    }

    private static Optional<String> settingName(String fileKey, SettingCatalog catalog) {
        return catalog.table()
                .findByFileKey(fileKey)
                .map(setting -> setting.name())
                .or(() -> Optional.of(fileKey)
                        .filter(key -> catalog.table().find(key).isEmpty() && catalog.knows(key)));
    }

    private String text(String setting, FileValue value, int line, SettingCatalog catalog, Findings findings) {
        if (catalog.isDuration(setting)) {
            return duration(setting, value, line, findings);
        }
        if (catalog.isBoolean(setting)) {
            return value.truth();
        }
        return catalog.isNumber(setting) ? value.number() : value.text();
    }

    /** As in etcd, a number without a unit is in nanoseconds (C5). */
    private String duration(String setting, FileValue value, int line, Findings findings) {
        try {
            long number = WHOLE_NUMBER.parse(InvisibleCharacters.trimmed(value.number()));
            if (number > 0 && number < PLAUSIBLE_NANOSECONDS) {
                findings.warn(setting + " in " + name + " (line " + line + ") has no unit, so it means " + number
                        + " nanoseconds; add a unit, as in " + number + "s, " + number + "ms or " + number + "ns");
            }
            return number + "ns";
        } catch (IllegalArgumentException withUnit) {
            return value.text();
        }
    }

    /** Puts in what a block takes over from others ({@code <<: *other}), which the library does for values only. */
    private static final class Merging extends SafeConstructor {
        Merging() {
            super(new LoaderOptions());
        }

        void merge(MappingNode block) {
            flattenMapping(block);
        }
    }
}

package io.kvorum.server.config.source;

import io.kvorum.server.config.setting.NameRule;
import io.kvorum.server.config.setting.SettingCatalog;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/** Settings from a file in YAML, or JSON, which is YAML (C4, C5). Blocks are joined by dots: {@code block.key}. */
public final class ConfigFile {
    /** No setting is in more blocks, so what is deeper is none, and a block that contains itself comes to an end. */
    private static final int BLOCKS_MAX = 4;

    private final String name;
    private final Map<String, NodeTuple> entries = new LinkedHashMap<>();
    private final Findings findings;
    private boolean blank;

    private ConfigFile(String name, Findings findings) {
        this.name = name;
        this.findings = findings;
    }

    /** Reads a file; one that cannot be read or understood is reported and counts as empty. */
    public static ConfigFile read(String name, Findings findings) {
        ConfigFile file = new ConfigFile(name, findings);
        try {
            String text = YamlText.decode(Files.readAllBytes(Path.of(name)));
            file.blank = text.isBlank();
            new YamlText(name, findings).read(text).ifPresent(settings -> file.collect("", settings, BLOCKS_MAX));
        } catch (CharacterCodingException otherEncoding) {
            findings.refuse("error loading config file " + name + ": it is not valid UTF-8; save it as UTF-8");
        } catch (IOException unreadable) {
            findings.refuse("error loading config file " + name + ": " + unreadable);
        } catch (InvalidPathException invalid) {
            findings.refuse("error loading config file " + name + ": " + invalid.getMessage());
        }
        return file;
    }

    /** Refuses a file without even a comment, which is what a failed template leaves behind. The null device is no accident. */
    public ConfigFile requireContent() {
        if (blank && !name.equals("/dev/null")) {
            findings.refuse("error loading config file " + name
                    + ": it is empty; write the settings to it, or a comment if the member needs none");
        }
        return this;
    }

    private void collect(String prefix, MappingNode block, int depth) {
        refuseRepetitions(block);
        Set<NodeTuple> checked = Set.copyOf(block.getValue());
        for (NodeTuple entry : block.getValue()) {
            if (!(entry.getKeyNode() instanceof ScalarNode keyNode)) {
                findings.refuse(error(entry) + "a key must be a string");
                continue;
            }
            String key = prefix + keyNode.getValue();
            NodeTuple earlier = entries.put(key, entry);
            if (earlier != null && !checked.contains(earlier) && contradicts(entry, earlier)) {
                findings.refuse(error(entry) + "a key contradicts line " + line(earlier) + "; remove one of them");
            }
            if (entry.getValueNode() instanceof MappingNode inner && depth > 0) {
                collect(key + ".", inner, depth - 1);
            }
        }
    }

    private void refuseRepetitions(MappingNode block) {
        Map<String, NodeTuple> seen = new HashMap<>();
        for (NodeTuple entry : block.getValue()) {
            if (entry.getKeyNode() instanceof ScalarNode key) {
                NodeTuple earlier = seen.put(key.getValue().toLowerCase(Locale.ROOT), entry);
                if (earlier != null && contradicts(entry, earlier)) {
                    findings.refuse(error(entry) + Secrets.word(key.getValue()) + " appears twice, also in line "
                            + line(earlier) + "; remove one of them");
                }
            }
        }
    }

    private static boolean contradicts(NodeTuple entry, NodeTuple earlier) {
        Node now = entry.getValueNode();
        Node before = earlier.getValueNode();
        return !FileValue.isBlank(before)
                && !(FileValue.isFlat(now)
                        && FileValue.isFlat(before)
                        && FileValue.of(now).text().equals(FileValue.of(before).text()));
    }

    private static int line(NodeTuple entry) {
        return entry.getKeyNode().getStartMark().orElseThrow().getLine() + 1;
    }

    private String error(NodeTuple entry) {
        return "error loading config file " + name + ": line " + line(entry) + ": ";
    }

    public Map<String, Given> settings(SettingCatalog catalog, Findings findings) {
        Map<String, Given> given = new LinkedHashMap<>();
        entries.forEach((fileKey, entry) -> {
            Node node = entry.getValueNode();
            String lowerCase = fileKey.toLowerCase(Locale.ROOT);
            Optional<String> setting = settingName(lowerCase, catalog);
            String place = error(entry) + Secrets.word(fileKey);
            if (setting.filter(catalog::isSecret).isPresent() && FileValue.isSwallowed(node)) {
                findings.refuse(place + " begins with a character that is special in YAML; put it in single quotes");
            } else if (setting.isPresent() && FileValue.isBlank(node)) {
                given.putIfAbsent(
                        setting.get(),
                        new Given(setting.get(), "", new Origin(Origin.Source.FILE, name), "", line(entry)));
            } else if (isWithinSetting(fileKey, catalog)
                    || (FileValue.isBlank(node) && !fileKey.matches(".*[:= ].*"))) {
                // The setting itself is refused, or the key asks for nothing. {name:value} has no value only by
                // mistake.
            } else if (setting.isPresent() && FileValue.isFlat(node)) {
                Given value = value(setting.get(), entry, Secrets.word(fileKey), catalog, findings);
                Given earlier = value.text().isEmpty() ? null : given.put(value.name(), value);
                if (earlier != null
                        && !earlier.text().isEmpty()
                        && !earlier.text().equals(value.text())) {
                    findings.refuse(place + " contradicts line " + earlier.line() + "; remove one of them");
                }
            } else if (setting.isPresent()) {
                findings.refuse(place + " must be a value or a list of values, not a mapping or a nested list;"
                        + " write pairs as name=value, and quote a value that contains \": \" or begins with {");
            } else if (node instanceof MappingNode || lowerCase.startsWith("x-")) {
                // A mapping's keys are entries of their own. As in Compose files, "x-" keys only hold anchors.
            } else if (isBlock(lowerCase, catalog)) {
                findings.refuse(
                        place
                                + " must be a mapping; write its settings below it as indented \"name: value\" lines, without dashes");
            } else {
                new UnknownNames(catalog, findings).fileKey(name + ": line " + line(entry), lowerCase);
            }
        });
        return given;
    }

    private Given value(String setting, NodeTuple entry, String fileKey, SettingCatalog catalog, Findings findings) {
        FileValue value = FileValue.of(entry.getValueNode());
        if (entry.getValueNode() instanceof SequenceNode && value.hasComma()) {
            if (setting.endsWith("-allowed-cn")) {
                findings.refuse(error(entry) + fileKey
                        + " has a name that contains a comma, which would admit each part; use one name per item");
            } else {
                findings.warn(setting + " in " + name + " (line " + line(entry)
                        + ") has a list item with a comma, which is read as several items");
            }
        }
        String text = text(setting, value, name + ": line " + line(entry) + ": " + fileKey, catalog, findings);
        String former = catalog.isText(setting) && !catalog.isSecret(setting) ? value.formerText() : text;
        return new Given(setting, text, new Origin(Origin.Source.FILE, name), former, line(entry));
    }

    private boolean isWithinSetting(String fileKey, SettingCatalog catalog) {
        int dot = fileKey.lastIndexOf('.');
        String parent = fileKey.substring(0, Math.max(0, dot));
        NodeTuple outer = entries.get(parent);
        return dot > 0
                && ((outer != null
                                && outer.getValueNode() instanceof MappingNode
                                && settingName(parent.toLowerCase(Locale.ROOT), catalog)
                                        .isPresent())
                        || isWithinSetting(parent, catalog));
    }

    private static boolean isBlock(String fileKey, SettingCatalog catalog) {
        return catalog.table().fileKeys().stream().anyMatch(key -> key.startsWith(fileKey + "."));
    }

    private static Optional<String> settingName(String fileKey, SettingCatalog catalog) {
        return catalog.table()
                .findByFileKey(fileKey)
                .map(setting -> setting.name())
                .or(() -> NameRule.resolve(fileKey, catalog));
    }

    private static String text(
            String setting, FileValue value, String place, SettingCatalog catalog, Findings findings) {
        if (catalog.isDuration(setting)) {
            return new FileDurations(catalog, findings).text(setting, value, place);
        }
        if (catalog.isBoolean(setting)) {
            return value.truth();
        }
        return catalog.isNumber(setting) ? value.number() : value.text();
    }
}

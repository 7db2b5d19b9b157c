package io.kvorum.server.config.source;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;

/** One value in the configuration file. Its type depends on the setting: {@code 007} and {@code yes} can be names. */
record FileValue(List<ScalarNode> parts) {
    /** Helm writes 8589934592 as 8.589934592e+09. */
    private static final Pattern WITH_FRACTION = Pattern.compile("[+-]?\\d[\\d_]*(\\.\\d*)?([eE][+-]?\\d{1,2})?");

    /** The library gives the last one to a text such as <code>${NAME}</code>. */
    private static final Set<Tag> KNOWN_TAGS =
            Set.of(Tag.STR, Tag.INT, Tag.FLOAT, Tag.BOOL, Tag.NULL, Tag.SEQ, Tag.MAP, Tag.ENV_TAG);

    /** Whether the node is null, or an empty mapping, or a list without a value. */
    private static boolean isEmpty(Node node) {
        return node instanceof MappingNode mapping
                ? mapping.getValue().isEmpty()
                : elements(node).isEmpty();
    }

    /** Whether the node is empty, or an empty text. */
    static boolean isBlank(Node node) {
        return isEmpty(node)
                || (node instanceof ScalarNode scalar && scalar.getValue().isEmpty());
    }

    /** Whether the node is a scalar or a list of scalars, the only shapes that a setting accepts. */
    static boolean isFlat(Node node) {
        return elements(node).stream().allMatch(ScalarNode.class::isInstance);
    }

    /** Whether YAML has taken the beginning of the value, or all of it, as a tag or an anchor. */
    static boolean isSwallowed(Node node) {
        return !KNOWN_TAGS.contains(node.getTag()) || (node.getAnchor().isPresent() && isEmpty(node));
    }

    /** @param node flat */
    static FileValue of(Node node) {
        return new FileValue(elements(node).stream().map(ScalarNode.class::cast).toList());
    }

    private static List<Node> elements(Node node) {
        List<Node> nodes = node instanceof SequenceNode list ? list.getValue() : List.of(node);
        return nodes.stream().filter(part -> !Tag.NULL.equals(part.getTag())).toList();
    }

    /** The value as written; list elements are joined with commas. */
    String text() {
        return parts.stream().map(ScalarNode::getValue).collect(Collectors.joining(","));
    }

    boolean hasComma() {
        return parts.stream().anyMatch(part -> part.getValue().contains(","));
    }

    /** The value for an integer setting. */
    String number() {
        String text = text();
        boolean fraction = WITH_FRACTION.matcher(text).matches() && text.matches(".*[.eE].*");
        BigDecimal number = fraction ? new BigDecimal(text.replace("_", "")).stripTrailingZeros() : BigDecimal.ONE;
        return fraction && number.scale() <= 0 ? number.toPlainString() : text;
    }

    /** The value for a boolean setting, with YAML's synonyms converted to {@code true} or {@code false}. */
    String truth() {
        String text = text();
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "y", "yes", "on" -> "true";
            case "n", "no", "off" -> "false";
            default -> text;
        };
    }

    /** The value as {@linkplain FormerText early releases} read it. */
    String formerText() {
        return parts.get(0).isPlain() ? FormerText.of(text()) : text();
    }
}

package io.kvorum.spi.config;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * One setting: its name, how a text becomes a value, what values are allowed, and its words for the reference page.
 *
 * <p>Immutable; every {@code with…} method returns a new key. Two keys are the same if they are the same object: declare
 * each in a constant.
 *
 * @param <T> type of the value
 */
public final class ConfigKey<T> {
    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9-]*");

    private final String name;
    private final String type;
    private final String doc;
    private final Function<String, T> parser;
    private final T defaultValue;
    private final LongFunction<T> defaultForHeap;
    private final Traits traits;
    private final Replacement<T> replacement;
    private final Check<T> check;

    private ConfigKey(
            String name,
            String type,
            String doc,
            Function<String, T> parser,
            T defaultValue,
            LongFunction<T> defaultForHeap,
            Traits traits,
            Replacement<T> replacement,
            Check<T> check) {
        this.name = name;
        this.type = type;
        this.doc = doc;
        this.parser = parser;
        this.defaultValue = defaultValue;
        this.defaultForHeap = defaultForHeap;
        this.traits = traits;
        this.replacement = replacement;
        this.check = check;
    }

    /** What holds for a key whatever its value. */
    private record Traits(boolean required, boolean secret, boolean plainName) {
        static final Traits NONE = new Traits(false, false, false);
    }

    /** Which values count as others, and why. */
    private record Replacement<T>(UnaryOperator<T> change, String reason) {}

    /** What must hold for a value, and the sentence that says so. */
    private record Check<T>(Predicate<T> holds, String message) {}

    /**
     * A key with a parser of its own.
     *
     * @param name lower-case letters, digits and dashes
     * @param type one word for the reference page, for example {@code duration}
     * @param defaultValue value when nothing is given
     * @param doc one sentence for the reference page, with unit and bounds
     * @param parser throws {@link IllegalArgumentException} with a message for people
     */
    public static <T> ConfigKey<T> of(
            String name, String type, T defaultValue, String doc, Function<String, T> parser) {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException("invalid setting name: " + name);
        }
        Objects.requireNonNull(defaultValue, name);
        return new ConfigKey<>(
                name,
                type,
                doc,
                parser,
                defaultValue,
                heap -> defaultValue,
                Traits.NONE,
                new Replacement<>(UnaryOperator.identity(), ""),
                new Check<>(value -> true, ""));
    }

    /** A text. */
    public static ConfigKey<String> text(String name, String defaultValue, String doc) {
        return of(name, "text", defaultValue, doc, Function.identity());
    }

    /** {@code true} or {@code false}. */
    public static ConfigKey<Boolean> bool(String name, boolean defaultValue, String doc) {
        return of(name, "boolean", defaultValue, doc, ConfigKey::parseBoolean);
    }

    /** A whole number between two bounds, both included. */
    public static ConfigKey<Long> number(String name, long defaultValue, long minimum, long maximum, String doc) {
        return of(name, "number", defaultValue, doc, ConfigKey::parseNumber)
                .withCheck(
                        value -> value >= minimum && value <= maximum,
                        "must be between " + minimum + " and " + maximum);
    }

    /** A number of bytes: {@code 1048576}, {@code 1024k}, {@code 64m}, {@code 2g} (factors of 1024). */
    public static ConfigKey<Long> bytes(String name, long defaultValue, long minimum, long maximum, String doc) {
        return of(name, "bytes", defaultValue, doc, ConfigKey::parseBytes)
                .withCheck(
                        value -> value >= minimum && value <= maximum,
                        "must be between " + minimum + " and " + maximum + " bytes");
    }

    /**
     * A number of bytes that are taken from the heap, for caches and buffers: a default that suits a large machine must not end a
     * member in a small container.
     *
     * @param defaultMost the default, unless the heap is small
     * @param heapParts the default is at most one of so many equal parts of the heap
     */
    public static ConfigKey<Long> heapBytes(
            String name, long defaultMost, int heapParts, long minimum, long maximum, String doc) {
        LongFunction<Long> share = heap ->
                heap == Long.MAX_VALUE ? defaultMost : Math.min(defaultMost, Math.max(minimum, heap / heapParts));
        String sentence = doc + "; by default at most 1/" + heapParts + " of the heap";
        ConfigKey<Long> key = bytes(name, defaultMost, minimum, maximum, sentence);
        return new ConfigKey<>(
                name,
                key.type,
                sentence,
                key.parser,
                share.apply(Runtime.getRuntime().maxMemory()),
                share,
                key.traits,
                key.replacement,
                key.check);
    }

    /** A duration in the form {@code 1h2m3s}, {@code 500ms}, {@code 10us}, {@code 7ns}. */
    public static ConfigKey<Duration> duration(String name, Duration defaultValue, String doc) {
        return of(name, "duration", defaultValue, doc, DurationText::parse);
    }

    /** One of the constants of an enum, written in lower case with dashes. */
    public static <E extends Enum<E>> ConfigKey<E> choice(String name, E defaultValue, String doc) {
        Class<E> kind = defaultValue.getDeclaringClass();
        List<String> names = Arrays.stream(kind.getEnumConstants())
                .map(ConfigKey::choiceName)
                .toList();
        return of(name, String.join("|", names), defaultValue, doc, text -> {
            int index = names.indexOf(text);
            if (index < 0) {
                throw new IllegalArgumentException("must be one of " + String.join(", ", names));
            }
            return kind.getEnumConstants()[index];
        });
    }

    /** The same key, but a value must be given; the default is used for documentation only. */
    public ConfigKey<T> withValueRequired() {
        return with(new Traits(true, traits.secret, traits.plainName), replacement, check);
    }

    /** The same key, but its value is never printed. */
    public ConfigKey<T> withSecretValue() {
        return with(new Traits(traits.required, true, traits.plainName), replacement, check);
    }

    /**
     * The same key, but users give it under its own name, without the component's prefix: for names that etcd made, such
     * as {@code grpc-keepalive-interval}.
     */
    public ConfigKey<T> withPlainName() {
        return with(new Traits(traits.required, traits.secret, true), replacement, check);
    }

    /** The same key with one check instead of the one it had; {@code message} says what must hold. */
    public ConfigKey<T> withCheck(Predicate<T> newCheck, String message) {
        return with(traits, replacement, new Check<>(newCheck, message));
    }

    /**
     * The same key, but some values count as others, and who gave one is told: for values that can only mean something else, such
     * as a time that is shorter than the component can keep.
     *
     * @param change gives the value that counts, before it is checked; the same one if it may stay
     * @param reason the end of the sentence "--name=value counts as another value: …"
     */
    public ConfigKey<T> withReplacement(UnaryOperator<T> change, String reason) {
        return with(traits, new Replacement<>(change, reason), check);
    }

    private ConfigKey<T> with(Traits newTraits, Replacement<T> newReplacement, Check<T> newCheck) {
        return new ConfigKey<>(
                name, type, doc, parser, defaultValue, defaultForHeap, newTraits, newReplacement, newCheck);
    }

    /**
     * Turns a text into a value.
     *
     * @throws IllegalArgumentException if the text is not of the type or the check fails; the message says what must hold
     */
    public T parse(String text) {
        T value = replacement.change.apply(parser.apply(text));
        if (!check.holds.test(value)) {
            throw new IllegalArgumentException(check.message);
        }
        return value;
    }

    /** Why {@link #parse(String)} gives another value than the text has; empty if it does not. Throws as that does. */
    public Optional<String> replacementReason(String text) {
        T written = parser.apply(text);
        return replacement.change.apply(written).equals(written) ? Optional.empty() : Optional.of(replacement.reason);
    }

    public String name() {
        return name;
    }

    /** One word for the kind of value. */
    public String type() {
        return type;
    }

    /** The sentence for the reference page. */
    public String doc() {
        return doc;
    }

    /** The value when none is given; empty if one must be given. */
    public Optional<T> defaultValue() {
        return traits.required ? Optional.empty() : Optional.of(defaultValue);
    }

    /** The same on a machine that is large enough, for reference pages. */
    public Optional<T> usualDefault() {
        return defaultFor(Long.MAX_VALUE);
    }

    /** The same for a member that may use so many bytes of heap, or {@link Long#MAX_VALUE} for any; see {@link #heapBytes}. */
    public Optional<T> defaultFor(long heapBytes) {
        return traits.required ? Optional.empty() : Optional.of(defaultForHeap.apply(heapBytes));
    }

    /** Whether the value must not be printed or logged. */
    public boolean secret() {
        return traits.secret;
    }

    /** Whether users give it without the component's prefix. */
    public boolean plainName() {
        return traits.plainName;
    }

    /** A value in the form that {@link #parse(String)} reads; stars for a secret that is not empty. */
    public String format(T value) {
        if (traits.secret && !"".equals(value)) {
            return "******";
        }
        if (value instanceof Duration duration) {
            return DurationText.format(duration);
        }
        return value instanceof Enum<?> constant ? choiceName(constant) : String.valueOf(value);
    }

    @Override
    public String toString() {
        return name;
    }

    private static String choiceName(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private static Boolean parseBoolean(String text) {
        return switch (text) {
            case "true", "1", "t", "T", "TRUE", "True" -> true;
            case "false", "0", "f", "F", "FALSE", "False" -> false;
            default -> throw new IllegalArgumentException("must be true or false");
        };
    }

    private static Long parseNumber(String text) {
        return NumberText.parse(text);
    }

    private static Long parseBytes(String text) {
        if (text.isEmpty()) {
            throw new IllegalArgumentException("must be a number of bytes");
        }
        int factorIndex = "kmg".indexOf(Character.toLowerCase(text.charAt(text.length() - 1)));
        String digits = factorIndex < 0 ? text : text.substring(0, text.length() - 1);
        try {
            return Math.multiplyExact(parseNumber(digits), factorIndex < 0 ? 1L : 1L << 10 * (factorIndex + 1));
        } catch (ArithmeticException tooLarge) {
            throw new IllegalArgumentException("is too large for a number of bytes", tooLarge);
        }
    }
}

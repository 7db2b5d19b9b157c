package io.kvorum.server.plugin;

import io.kvorum.spi.SpiVersion;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.regex.Pattern;

/**
 * Classes that do not fit together: one is missing, or it was built against another version of what it calls. Such a failure shows
 * where the classes meet for the first time, in whatever thread that is, and the JVM names classes only. So the plug-in and the library
 * to which they belong are looked for when it has happened; until then nothing is spent on it.
 */
public final class Misfit {
    private static final Pattern CLASS_NAME = Pattern.compile("[a-z][\\w$]*(?:[./][\\w$]+)+");

    /** What plug-ins and the server have in common. A cast between other classes that fails is a fault of one of them. */
    private static final Pattern SHARED = Pattern.compile("io\\.kvorum\\.(?:spi|api|server)\\.");

    private static final String REMEDY_FOR_OLD =
            ". It was compiled against a different version of the code it calls: use a build of the"
                    + " plug-in for this server, whose SPI version is " + SpiVersion.format(SpiVersion.CURRENT);

    private Misfit() {}

    /**
     * The sentence that names the plug-in, or the library of this server, from which a failure comes.
     *
     * @param parts those that the failed server is made of
     * @return empty if the failure is of another kind
     */
    public static Optional<String> sentence(Throwable failure, Collection<Part> parts) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (isMisfit(cause)) {
                return sentenceOf(cause, parts);
            }
        }
        return Optional.empty();
    }

    private static Optional<String> sentenceOf(Throwable misfit, Collection<Part> parts) {
        Optional<Part> culprit = namedOrPassedBy(misfit).stream()
                .flatMap(name -> parts.stream().filter(part -> part.brought(name)))
                .findFirst();
        if (culprit.isPresent()) {
            Part part = culprit.get();
            return Optional.of("plug-in " + part.origin() + " cannot be used: "
                    + reason(misfit, part.factory().getClass().getClassLoader()));
        }
        ClassLoader own = Misfit.class.getClassLoader();
        return ofAnotherVersion(misfit, own)
                .or(() -> missingClass(misfit, own))
                .map(reason -> "this server cannot be used: " + reason);
    }

    private static boolean isMisfit(Throwable failure) {
        return failure instanceof LinkageError
                || failure instanceof ServiceConfigurationError
                || failure instanceof ClassCastException
                        && SHARED.matcher(words(failure)).find();
    }

    /** What is wrong, and what helps. */
    static String reason(Throwable broken, ClassLoader loader) {
        return ofAnotherVersion(broken, loader)
                .or(() -> missingClass(broken, loader))
                .orElseGet(() -> words(broken) + (isOlder(broken) ? REMEDY_FOR_OLD : ""));
    }

    private static boolean isOlder(Throwable broken) {
        return broken instanceof IncompatibleClassChangeError
                || broken instanceof ClassCastException && isMisfit(broken);
    }

    /** Plug-ins with a class loader of their own have libraries of their own. */
    private static Optional<String> ofAnotherVersion(Throwable broken, ClassLoader loader) {
        return loader instanceof PluginClassLoader
                ? Optional.empty()
                : LibraryVersions.ofThisBuild()
                        .remedyFor(namedIn(broken), loader)
                        .map(remedy -> words(broken) + ". " + remedy);
    }

    private static Optional<String> missingClass(Throwable broken, ClassLoader loader) {
        for (Throwable cause = broken; cause != null; cause = cause.getCause()) {
            if (cause instanceof NoClassDefFoundError && isClassName(cause.getMessage())) {
                return Optional.of("it needs the class " + cause.getMessage().replace('/', '.')
                        + ", which was not found. " + remedyForMissingClass(loader));
            }
        }
        return Optional.empty();
    }

    private static String remedyForMissingClass(ClassLoader loader) {
        if (loader instanceof PluginClassLoader) {
            return "Install a plug-in that needs libraries as a directory with all of their jars";
        }
        // An automatic module cannot require the libraries that are explicit modules, so the JVM does not resolve them.
        return Misfit.class.getModule().isNamed()
                ? "Put its library on the module path, and start Java with --add-modules=ALL-MODULE-PATH"
                : "Add the library that contains it to the class path";
    }

    private static String words(Throwable broken) {
        Throwable root = broken;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        if (root instanceof NoClassDefFoundError || root instanceof ClassNotFoundException) {
            return "the class " + String.valueOf(root.getMessage()).replace('/', '.') + " was not found";
        }
        String words = root == broken && root.getMessage() != null ? root.getMessage() : root.toString();
        return words.replaceFirst("\\.+$", "");
    }

    /** Other messages of that error speak of a class that is there and failed before. */
    private static boolean isClassName(String message) {
        return message != null && message.matches("[\\w$/]+");
    }

    /** The classes that a failure and its causes speak of, and where they happened. */
    private static List<String> namedIn(Throwable failure) {
        List<String> names = new ArrayList<>();
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            names.addAll(namesIn(cause.getMessage()));
            if (cause.getStackTrace().length > 0) {
                names.add(cause.getStackTrace()[0].getClassName());
            }
        }
        return names;
    }

    private static List<String> namesIn(String message) {
        return CLASS_NAME
                .matcher(String.valueOf(message))
                .results()
                .map(name -> name.group().replace('/', '.'))
                .toList();
    }

    /** The classes that a failure speaks of, and those that it came through, the last first. */
    private static List<String> namedOrPassedBy(Throwable failure) {
        List<String> names = new ArrayList<>(namesIn(failure.getMessage()));
        for (StackTraceElement frame : failure.getStackTrace()) {
            names.add(frame.getClassName());
        }
        return names;
    }
}

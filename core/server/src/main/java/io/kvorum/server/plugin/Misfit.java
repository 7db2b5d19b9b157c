package io.kvorum.server.plugin;

import io.kvorum.spi.SpiVersion;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.regex.Pattern;

/**
 * Explains linkage failures: a class is missing, or was compiled against a different version of the code that it calls. Such a failure
 * occurs at first use, on any thread, and the JVM's message names only classes. The plug-in and the library that they belong to are
 * therefore looked up after the failure, which costs nothing until then.
 */
public final class Misfit {
    private static final Pattern CLASS_NAME = Pattern.compile("[a-z][\\w$]*(?:[./][\\w$]+)+");

    /** The packages that plug-ins share with the server. A failed cast between other classes is an ordinary bug. */
    private static final Pattern SHARED = Pattern.compile("io\\.kvorum\\.(?:spi|api|server)\\.");

    private static final String REMEDY_FOR_OLD =
            ". It was compiled against a different version of the code it calls: use a build of the"
                    + " plug-in for this server, whose SPI version is " + SpiVersion.format(SpiVersion.CURRENT);

    private Misfit() {}

    /**
     * An error message that names the plug-in or server library that caused a failure.
     *
     * @param parts the plug-ins of the failed server
     * @return empty if it is not a linkage failure, or if no plug-in, library or missing class explains it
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
        Optional<Part> culprit = classesInMessageAndStack(misfit).stream()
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
                        && SHARED.matcher(rootMessage(failure)).find();
    }

    /** Describes the problem and how to fix it. */
    static String reason(Throwable broken, ClassLoader loader) {
        return ofAnotherVersion(broken, loader)
                .or(() -> missingClass(broken, loader))
                .orElseGet(() -> rootMessage(broken) + (isIncompatible(broken) ? REMEDY_FOR_OLD : ""));
    }

    private static boolean isIncompatible(Throwable broken) {
        return broken instanceof IncompatibleClassChangeError
                || broken instanceof ClassCastException && isMisfit(broken);
    }

    /** Skips plug-ins with their own class loader, because they bring their own libraries. */
    private static Optional<String> ofAnotherVersion(Throwable broken, ClassLoader loader) {
        return loader instanceof PluginClassLoader
                ? Optional.empty()
                : LibraryVersions.ofThisBuild()
                        .remedyFor(namedIn(broken), loader)
                        .map(remedy -> rootMessage(broken) + ". " + remedy);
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
        if (loader instanceof PluginClassLoader plugin) {
            return Files.isDirectory(plugin.files().path())
                    ? "Add the jar that contains it to " + plugin.files().path()
                    : "Install a plug-in that needs libraries as a directory with all of their jars";
        }
        // An automatic module cannot require the libraries that are explicit modules, so the JVM does not resolve them.
        return Misfit.class.getModule().isNamed()
                ? "Put its library on the module path, and start Java with --add-modules=ALL-MODULE-PATH"
                : "Add the library that contains it to the class path";
    }

    private static String rootMessage(Throwable broken) {
        Throwable root = broken;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        if (root instanceof NoClassDefFoundError || root instanceof ClassNotFoundException) {
            return "the class " + String.valueOf(root.getMessage()).replace('/', '.') + " was not found";
        }
        String rootMessage = root == broken && root.getMessage() != null ? root.getMessage() : root.toString();
        return rootMessage.replaceFirst("\\.+$", "");
    }

    /** A {@link NoClassDefFoundError} message that is not just a class name means that the class exists but failed to initialise. */
    private static boolean isClassName(String message) {
        return message != null && message.matches("[\\w$/]+");
    }

    /** The classes named in the messages of a failure and its causes, and the classes that threw them. */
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

    /** The classes named in a failure's message, then those in its stack trace, innermost first. */
    private static List<String> classesInMessageAndStack(Throwable failure) {
        List<String> names = new ArrayList<>(namesIn(failure.getMessage()));
        for (StackTraceElement frame : failure.getStackTrace()) {
            names.add(frame.getClassName());
        }
        return names;
    }
}

package io.kvorum.promises;

import io.kvorum.e2e.fixtures.PackagedServer;
import io.kvorum.server.Main;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Scripts with the variables that they read, and the server's commands with the flags of their own. */
final class CommandNames implements Names {
    /** Not those of the locale, which every program reads through the C library. */
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{?(?!LANG\\b|LC_)([A-Z][A-Z0-9_]+)");

    private static final Pattern COMMAND = Pattern.compile("(?m)^  kvorum ([a-z]+)");
    private static final Path ROOT = Path.of("..");
    private static final Path LAUNCHERS = PackagedServer.HOME.resolve("bin");

    @Override
    public SortedSet<String> present() {
        SortedSet<String> names = new TreeSet<>();
        try (Stream<Path> launchers = Files.list(LAUNCHERS)) {
            for (Path launcher : launchers.toList()) {
                addScript(names, "bin/" + launcher.getFileName(), launcher);
            }
            addScript(names, "./kvorum", ROOT.resolve("kvorum"));
            for (String command : groups(COMMAND, help()).toList()) {
                names.add("kvorum " + command);
                SettingNames.flagsIn(help(command)).forEach(flag -> names.add("kvorum " + command + " " + flag));
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        return names;
    }

    private static void addScript(SortedSet<String> names, String name, Path file) throws IOException {
        names.add(name);
        groups(VARIABLE, Files.readString(file)).forEach(variable -> names.add(name + " reads " + variable));
    }

    private static String help(String... command) throws IOException {
        String[] arguments =
                Stream.concat(Stream.of(command), Stream.of("--help")).toArray(String[]::new);
        return JavaProgram.run(List.of(), Main.class.getName(), arguments);
    }

    private static Stream<String> groups(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(found -> found.group(1));
    }
}

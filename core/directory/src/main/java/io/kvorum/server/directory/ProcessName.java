package io.kvorum.server.directory;

import java.io.File;
import java.util.Arrays;
import java.util.Optional;

/** Describes a process for error messages. */
final class ProcessName {
    private static final String HOME_ARGUMENT = "-Dkvorum.home=";
    private static final String TOOL = "io.kvorum.utl.Main";

    private ProcessName() {}

    /** The process ID and name, such as {@code process 123 (kvorum)}. The name is omitted if the system does not provide it. */
    static String of(long process) {
        Optional<ProcessHandle.Info> info = ProcessHandle.of(process).map(ProcessHandle::info);
        String name = info.flatMap(ProcessHandle.Info::command)
                .map(command -> new File(command).getName())
                .orElse("");
        if (name.equals("java")) {
            String[] arguments = info.flatMap(ProcessHandle.Info::arguments).orElse(new String[0]);
            boolean isTool = Arrays.asList(arguments).contains(TOOL);
            boolean isServer = Arrays.stream(arguments).anyMatch(argument -> argument.startsWith(HOME_ARGUMENT));
            name = isTool ? "kvorumutl" : isServer ? "kvorum" : name;
        }
        return "process " + process + (name.isEmpty() ? "" : " (" + name + ")");
    }
}

package io.kvorum.server.config;

import io.kvorum.server.config.setting.MemberSettings;
import io.kvorum.server.config.source.Findings;
import io.kvorum.server.config.source.Given;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.config.ConfigKey;
import java.io.File;
import java.util.Map;
import java.util.Optional;

/**
 * Finds data under the directory name that an earlier release derived from the same settings. That release parsed {@code name: 007} in a
 * file as 7, and kept a trailing carriage return in an environment variable. Keeping the old name prevents the member from starting empty
 * next to its data.
 */
record FormerDirectories(Map<String, Given> given, Findings findings) {
    void keep(Config values, Config.Builder builder) {
        String directory = values.get(MemberSettings.DATA_DIR);
        if (directory.isEmpty()) {
            String name = values.get(MemberSettings.NAME);
            keep(MemberSettings.DATA_DIR, name + ".etcd", former(MemberSettings.NAME, name) + ".etcd", builder);
        } else {
            keep(MemberSettings.DATA_DIR, directory, former(MemberSettings.DATA_DIR, directory), builder);
        }
        String log = values.get(MemberSettings.WAL_DIR);
        keep(MemberSettings.WAL_DIR, log, former(MemberSettings.WAL_DIR, log), builder);
    }

    private String former(ConfigKey<String> key, String now) {
        return Optional.ofNullable(given.get(key.name())).map(Given::formerText).orElse(now);
    }

    private void keep(ConfigKey<String> key, String now, String former, Config.Builder builder) {
        if (!former.equals(now) && !exists(now) && exists(former)) {
            builder.set(key, former);
            findings.warn("the data of this member is in the directory \"" + former
                    + "\", because an earlier release read the name differently; stop the member and rename"
                    + " the directory to \"" + now + "\"");
        }
    }

    private static boolean exists(String directory) {
        return new File(directory).isDirectory(); // Path.of throws if the locale cannot encode the name
    }
}

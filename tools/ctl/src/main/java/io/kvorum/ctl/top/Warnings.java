package io.kvorum.ctl.top;

import io.kvorum.api.etcdserverpb.Member;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Collects warnings without duplicates, and shows alarms with the names of their members. */
final class Warnings {
    /** The number of spaces between the fields depends on the build of etcd. */
    private static final Pattern ALARM = Pattern.compile("memberID:(\\d+) +alarm:(\\w+)\\s*");

    private final List<Member> members;
    private final Set<String> alarms = new LinkedHashSet<>();
    private final Set<String> others = new LinkedHashSet<>();

    Warnings(List<Member> members) {
        this.members = members;
    }

    void add(String warning) {
        others.add(warning);
    }

    /** Adds the errors in a member's status. Every member reports the alarms of all members. */
    void errors(String name, List<String> errors) {
        for (String error : errors) {
            Matcher alarm = ALARM.matcher(error);
            if (alarm.matches()) {
                alarms.add("alarm " + alarm.group(2) + " of " + name(Long.parseUnsignedLong(alarm.group(1))));
            } else {
                others.add(name + ": " + error.replaceFirst("^etcdserver: ", ""));
            }
        }
    }

    private String name(long id) {
        for (Member member : members) {
            if (member.getID() == id && !member.getName().isEmpty()) {
                return member.getName();
            }
        }
        return Long.toHexString(id);
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>(alarms);
        lines.addAll(others);
        return lines;
    }
}

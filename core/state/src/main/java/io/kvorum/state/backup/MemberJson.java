package io.kvorum.state.backup;

import io.kvorum.api.etcdserverpb.Member;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** A member as etcd stores it: JSON with what is not empty, in this order (F124). */
final class MemberJson {
    private MemberJson() {}

    static String of(Member member) {
        StringBuilder json = new StringBuilder("{\"id\":").append(Long.toUnsignedString(member.getID()));
        json.append(",\"peerURLs\":").append(list(member.getPeerURLsList()));
        if (member.getIsLearner()) {
            json.append(",\"isLearner\":true");
        }
        if (!member.getName().isEmpty()) {
            json.append(",\"name\":").append(text(member.getName()));
        }
        if (member.getClientURLsCount() > 0) {
            json.append(",\"clientURLs\":").append(list(member.getClientURLsList()));
        }
        return json.append('}').toString();
    }

    private static String list(List<String> texts) {
        return texts.stream().map(MemberJson::text).collect(Collectors.joining(",", "[", "]"));
    }

    private static String text(String text) {
        StringBuilder json = new StringBuilder("\"");
        text.chars().forEach(character -> {
            boolean plain = character >= ' ' && "\"\\<>&\u2028\u2029".indexOf(character) < 0;
            json.append(plain ? String.valueOf((char) character) : String.format(Locale.ROOT, "\\u%04x", character));
        });
        return json.append('"').toString();
    }
}

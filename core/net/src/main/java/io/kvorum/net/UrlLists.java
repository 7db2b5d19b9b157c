package io.kvorum.net;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Comma-separated lists of URLs, in which a password may contain commas too. It can be masked only if its URL is in one piece. */
public final class UrlLists {
    private static final Pattern UNIX_SOCKET = Pattern.compile("(?is)\\s*unixs?:.*");
    private static final Pattern COMPLETE =
            Pattern.compile("(?s)\\s*(\\w+://)?+(.*@)?+(\\[[^]]*]|[^:]*+)(:\\d+)?/?\\s*");

    private UrlLists() {}

    /** Splits a list at the commas between its URLs. */
    public static List<String> split(String list) {
        return rejoined(List.of(list.split(",", -1)));
    }

    /** Takes the pieces of a list that was split at every comma, and joins those that belong to one URL. */
    public static List<String> rejoined(List<String> pieces) {
        List<String> urls = new ArrayList<>();
        for (String piece : pieces) {
            boolean mayEndPassword = piece.contains("@")
                    && !piece.contains("://")
                    && !UNIX_SOCKET.matcher(piece).matches();
            int begin = mayEndPassword ? passwordBegin(urls, piece) : urls.size();
            urls.add(piece);
            List<String> parts = urls.subList(begin, urls.size());
            String url = String.join(",", parts);
            parts.clear();
            urls.add(url);
        }
        return urls;
    }

    /** The index of the piece in which the password that ends in {@code last} begins; the list's size if it is {@code last} itself. */
    private static int passwordBegin(List<String> earlier, String last) {
        boolean found = last.substring(0, last.lastIndexOf('@')).contains(":");
        int begin = earlier.size();
        for (int i = earlier.size() - 1;
                i >= 0 && !UNIX_SOCKET.matcher(earlier.get(i)).matches();
                i--) {
            String piece = earlier.get(i);
            // "name:1234" looks like an endpoint, so it counts only if no later piece has the colon before the
            // password.
            if (piece.replaceFirst("^\\s*\\w+://", "").contains(":")
                    && (!found || !COMPLETE.matcher(piece).matches())) {
                begin = i;
                found = true;
            }
            if (piece.contains("://")) {
                break;
            }
        }
        return begin;
    }
}

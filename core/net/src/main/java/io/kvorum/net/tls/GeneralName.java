package io.kvorum.net.tls;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import javax.security.auth.x500.X500Principal;

/**
 * A name in a certificate, or the base of a name constraint (RFC 5280). Malformed input causes an {@link IllegalArgumentException}.
 *
 * @param type the number of its ASN.1 tag
 * @param value the content of its encoding, with one character for each byte
 */
record GeneralName(int type, String value) {
    private static final String ALTERNATIVE_NAMES = "2.5.29.17";
    private static final int EMAIL = 1;
    private static final int DNS = 2;
    private static final int DIRECTORY = 4;
    private static final int URI = 6;
    private static final int IP = 7;
    private static final Pattern URI_HOST =
            Pattern.compile("[\\w+.-]+://(?:[^/?#]*@)?(?![0-9.]+(?:[:/?#]|$))([\\w.-]+)(?::\\d*)?(?:[/?#].*)?");
    private static final Pattern ADDRESS =
            Pattern.compile("(?:(?:25[0-5]|2[0-4]\\d|1?\\d?\\d)(?:\\.(?!$)|$)){4}|\\[?[0-9a-fA-F]*:.*:.*");

    static GeneralName parse(byte[] der) {
        return new GeneralName(der[0] & 0x1f, new String(Der.content(der), ISO_8859_1));
    }

    /** The subject and the alternative names. The JDK would return none of the latter if it could not parse one. */
    static List<GeneralName> allOf(X509Certificate certificate) {
        List<GeneralName> names = new ArrayList<>();
        X500Principal subject = certificate.getSubjectX500Principal();
        if (!subject.getName().isEmpty()) {
            names.add(new GeneralName(DIRECTORY, new String(subject.getEncoded(), ISO_8859_1)));
        }
        byte[] alternatives = certificate.getExtensionValue(ALTERNATIVE_NAMES);
        if (alternatives != null) {
            Der.children(Der.content(alternatives)).forEach(name -> names.add(parse(name)));
        }
        return names;
    }

    /** Takes a host name or an IP address, and does no lookup. */
    static GeneralName ofHost(String host) {
        if (!ADDRESS.matcher(host).matches()) {
            return new GeneralName(DNS, host);
        }
        try {
            return new GeneralName(IP, new String(InetAddress.getByName(host).getAddress(), ISO_8859_1));
        } catch (UnknownHostException malformed) {
            throw new IllegalArgumentException(malformed);
        }
    }

    boolean isOfKnownType() {
        return List.of(EMAIL, DNS, DIRECTORY, URI, IP).contains(type);
    }

    /** False for a name of an unknown type, and for a URI without a host name. */
    boolean isComparable() {
        return isOfKnownType() && (type != URI || URI_HOST.matcher(value).matches());
    }

    /** Whether this comparable name lies within a constraint of its type. */
    boolean isWithin(GeneralName base) {
        return switch (type) {
            case IP -> isInRange(base.value);
            case DIRECTORY -> isInDirectory(base);
            case EMAIL ->
                base.value.contains("@")
                        ? mailbox().equals(base.mailbox()) && domain().equals(base.domain())
                        : isInDomain(base);
            default -> isInDomain(base);
        };
    }

    /** Whether this is a wildcard that matches the constraint's own name. */
    boolean isWildcardFor(GeneralName base) {
        return type == DNS && domain().equals(base.domain().replaceFirst("^[^.]+\\.", "*."));
    }

    /** An empty constraint matches every name, and one with a leading dot matches only subdomains. */
    private boolean isInDomain(GeneralName base) {
        String parent = base.domain();
        return parent.isEmpty()
                || domain().equals(parent)
                || domain().endsWith(parent.startsWith(".") ? parent : "." + parent);
    }

    private String domain() {
        Matcher uri = URI_HOST.matcher(value);
        String domain = type == URI && uri.matches()
                ? uri.group(1)
                : value.substring(mailbox().length());
        return domain.toLowerCase(Locale.ROOT).replaceFirst("(?<=.)\\.$", "");
    }

    private String mailbox() {
        return type == EMAIL ? value.substring(0, value.lastIndexOf('@') + 1) : "";
    }

    /** A range is an address followed by its mask. */
    private boolean isInRange(String range) {
        int length = value.length();
        return range.length() == 2 * length
                && IntStream.range(0, length)
                        .allMatch(i -> ((range.charAt(i) ^ value.charAt(i)) & range.charAt(length + i)) == 0);
    }

    /** The text lists the components in reverse order. */
    private boolean isInDirectory(GeneralName base) {
        String parent = base.components();
        return parent.isEmpty() || ("," + components()).endsWith("," + parent);
    }

    /** The canonical form, with commas only between components. */
    private String components() {
        return principal()
                .getName(X500Principal.CANONICAL)
                .replace("\\\\", "\\5c")
                .replace("\\,", "\\2c");
    }

    private X500Principal principal() {
        return new X500Principal(value.getBytes(ISO_8859_1));
    }

    @Override
    public String toString() {
        try {
            return switch (type) {
                case EMAIL, DNS, URI -> value;
                case DIRECTORY -> principal().toString();
                case IP -> InetAddress.getByAddress(value.getBytes(ISO_8859_1)).getHostAddress();
                default -> "a name of type " + type;
            };
        } catch (UnknownHostException wrongLength) {
            return "a malformed IP address";
        }
    }
}

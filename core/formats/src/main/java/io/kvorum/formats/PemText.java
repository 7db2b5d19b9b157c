package io.kvorum.formats;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/**
 * The blocks of a file in PEM form (RFC 7468), whatever stands between them. A reader of its own, because those of libraries end
 * silently at the first line that they do not understand: half of the revoked certificates would count as all.
 */
public record PemText(String text) {
    private static final String BEGIN = "-----BEGIN ";
    private static final String END = "-----END ";
    private static final String DASHES = "-----";

    /** A block; what is in it is decoded only if its label matters. */
    public record Block(String label, String body) {
        public boolean isCertificate() {
            return label.equals("CERTIFICATE")
                    || label.equals("X509 CERTIFICATE")
                    || label.equals("TRUSTED CERTIFICATE");
        }

        public boolean isPrivateKey() {
            return label.equals("PRIVATE KEY") || label.endsWith(" PRIVATE KEY");
        }

        public boolean isPublicKey() {
            return label.equals("PUBLIC KEY") || label.equals("RSA PUBLIC KEY");
        }

        public boolean isRevocationList() {
            return label.equals("X509 CRL");
        }

        private boolean matters() {
            return isCertificate() || isPrivateKey() || isPublicKey() || isRevocationList();
        }

        /** Whether a password protects it: old forms say so in a header. */
        public boolean isEncrypted() {
            return label.startsWith("ENCRYPTED ") || body.contains(",ENCRYPTED");
        }

        /**
         * What it holds, in DER.
         *
         * @throws IllegalArgumentException if it is damaged
         */
        public byte[] content() {
            return Base64.getDecoder().decode(body.replaceAll("\\s", ""));
        }
    }

    /**
     * Understands what Notepad and PowerShell make of such a file, too: all that counts is ASCII, so in UTF-16 each letter has a
     * zero beside it, and a byte order mark is a text before the first block.
     */
    public static PemText of(byte[] content) {
        return new PemText(new String(content, StandardCharsets.ISO_8859_1).replace("\0", ""));
    }

    /**
     * All blocks, in their order.
     *
     * @throws IllegalArgumentException if one that matters is cut off
     */
    public List<Block> blocks() {
        List<Block> blocks = new ArrayList<>();
        int begin = text.indexOf(BEGIN);
        int end = text.indexOf(END);
        while (begin >= 0) {
            int body = Math.max(begin + BEGIN.length(), text.indexOf(DASHES, begin + BEGIN.length()));
            int content = Math.min(body + DASHES.length(), text.length());
            int next = text.indexOf(BEGIN, content);
            if (end >= 0 && end < content) {
                end = text.indexOf(END, content);
            }
            Block cut = new Block(text.substring(begin + BEGIN.length(), body), "");
            boolean whole =
                    end >= 0 && (next < 0 || end < next) && text.startsWith(cut.label() + DASHES, end + END.length());
            if (whole) {
                blocks.add(new Block(cut.label(), text.substring(content, end)));
            } else if (cut.matters()) {
                throw new IllegalArgumentException("the last line is missing (-----END " + cut.label() + "-----)");
            }
            begin = next;
        }
        return blocks;
    }
}

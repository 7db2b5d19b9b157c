package io.kvorum.spi.volume;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** Reads the translations of libc's error messages from GNU gettext catalogues: {@code LANGUAGE/LC_MESSAGES/libc.mo}. */
final class MessageCatalogue {
    private static final Path CATALOGUES = Path.of("/usr/share/locale");
    private static final String SYSTEM_MESSAGES = "LC_MESSAGES/libc.mo";
    private static final int MAGIC = 0x950412de;
    private static final int COUNT_AT = 8;
    private static final int MESSAGES_AT = 12;
    private static final int TRANSLATIONS_AT = 16;

    private MessageCatalogue() {}

    /**
     * Translates {@code wanted} into the language in which {@code known} translates to {@code inLanguage}. Returns
     * {@code wanted} if there is no such language.
     */
    static String translate(String wanted, String known, String inLanguage) {
        try (DirectoryStream<Path> languages = Files.newDirectoryStream(CATALOGUES)) {
            for (Path language : languages) {
                Path file = language.resolve(SYSTEM_MESSAGES);
                if (Files.isReadable(file)) {
                    Map<String, String> found = read(Files.readAllBytes(file), wanted, known);
                    if (inLanguage.equals(found.get(known))) {
                        return found.getOrDefault(wanted, wanted);
                    }
                }
            }
        } catch (IOException unreadable) {
            return wanted;
        }
        return wanted;
    }

    /** The translations of some messages; empty if the bytes are not a valid catalogue. */
    private static Map<String, String> read(byte[] bytes, String... messages) {
        Map<String, String> found = new HashMap<>();
        ByteBuffer file = ByteBuffer.wrap(bytes).order(ByteOrder.nativeOrder());
        if (bytes.length < TRANSLATIONS_AT + Integer.BYTES || file.getInt(0) != MAGIC) {
            return found;
        }
        try {
            for (int i = 0; i < file.getInt(COUNT_AT); i++) {
                String message = text(file, file.getInt(MESSAGES_AT) + i * Long.BYTES);
                for (String wanted : messages) {
                    if (message.equals(wanted)) {
                        found.put(wanted, text(file, file.getInt(TRANSLATIONS_AT) + i * Long.BYTES));
                    }
                }
            }
        } catch (IndexOutOfBoundsException damaged) {
            found.clear();
        }
        return found;
    }

    /** @param entry the position of the string's length and offset */
    @SuppressWarnings("ByteBufferBackingArray") // the buffer is made above, around a whole array
    private static String text(ByteBuffer file, int entry) {
        return new String(file.array(), file.getInt(entry + Integer.BYTES), file.getInt(entry), StandardCharsets.UTF_8);
    }
}

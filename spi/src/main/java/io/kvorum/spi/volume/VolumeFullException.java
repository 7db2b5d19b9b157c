package io.kvorum.spi.volume;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/**
 * The disk or a quota is full. The operation may be retried. A sync never throws this exception.
 *
 * @since 1.10
 */
public final class VolumeFullException extends IOException {
    private static final long serialVersionUID = 1;
    private static final String FULL = "No space left on device";
    private static final String OVER_QUOTA = "Disk quota exceeded";

    /** The texts of glibc, musl, macOS and Windows. */
    private static final List<String> MESSAGES =
            List.of(FULL, OVER_QUOTA, "Quota exceeded", "Disc quota exceeded", "not enough space on the disk");

    public VolumeFullException(String message) {
        super(message);
    }

    /** Whether this failure, ignoring its causes, reports a full disk or quota. For libraries that do their own I/O. */
    public static boolean isReportedBy(Throwable failure) {
        String message = String.valueOf(failure.getMessage());
        return failure instanceof VolumeFullException
                || MESSAGES.stream().anyMatch(message::contains)
                || message.contains(LocalizedMessages.FULL_HERE)
                || message.contains(LocalizedMessages.OVER_QUOTA_HERE);
    }

    /**
     * Java exposes the system's localized error message but not errno. Writing to {@code /dev/full} yields the local text of ENOSPC. No
     * such device exists for EDQUOT, so that text comes from the libc message catalogue that contains the local text of ENOSPC.
     */
    private static final class LocalizedMessages {
        private static final Path FULL_DEVICE = Path.of("/dev/full");
        static final String FULL_HERE = probeDevice();
        static final String OVER_QUOTA_HERE =
                FULL_HERE.equals(FULL) ? OVER_QUOTA : MessageCatalogue.translate(OVER_QUOTA, FULL, FULL_HERE);

        private static String probeDevice() {
            try (FileChannel full = FileChannel.open(FULL_DEVICE, StandardOpenOption.WRITE)) {
                full.write(ByteBuffer.allocate(1));
                return FULL;
            } catch (IOException refused) {
                String message = refused.getMessage();
                // If the device is missing, the message contains its path
                return message == null || message.contains(FULL_DEVICE.toString()) ? FULL : message;
            }
        }
    }
}

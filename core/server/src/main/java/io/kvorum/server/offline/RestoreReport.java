package io.kvorum.server.offline;

import io.kvorum.spi.MemberId;

/** The message with which {@code kvorum restore} and {@code kvorumutl snapshot restore} finish. */
public final class RestoreReport {
    private RestoreReport() {}

    /** Says what was created, and how to keep a continuous backup running. Has two lines, without a final line break. */
    public static String of(String file, String directory, MemberId member, long clusterId) {
        return "restored " + file + " into " + directory + " for member " + member + " of cluster "
                + Long.toHexString(clusterId) + System.lineSeparator()
                + "if this cluster replaces one that used --archive, the continuous backup stops unless every member starts"
                + " with --archive-previous-cluster=OLD_ID, or, if the ID is unchanged, with --archive-accept=CURRENT_TIMELINE;"
                + " \"kvorumutl archive list\" shows both";
    }
}

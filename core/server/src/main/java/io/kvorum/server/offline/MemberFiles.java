package io.kvorum.server.offline;

import io.kvorum.spi.ComponentException;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.ServiceLookup;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.spi.storage.SortedRows;
import io.kvorum.spi.storage.StorageBackend;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;

/** Opens and makes data directories of members that do not run. Failures are {@link ComponentException}s with a sentence. */
public interface MemberFiles {
    /** Those of the server that this program came with. */
    static MemberFiles ofServer() {
        return ServiceLoader.load(MemberFiles.class)
                .findFirst()
                .orElseThrow(() -> new ComponentException(
                        "the server's libraries are missing from this program's lib directory; reinstall Kvorum"));
    }

    /** Finds the plug-ins that extend other plug-ins, in the directory from which storage plug-ins are loaded. */
    ServiceLookup services();

    /** What is done with a directory. */
    enum Access {
        /** Nothing on disk changes, and what is written is forgotten. */
        READ,
        /** Rows and log may change. */
        WRITE
    }

    /**
     * Opens a directory, of whatever format this release knows. Nobody else can use it until it is closed. Blocks as long as another
     * process has it, up to the place's patience.
     */
    StoppedMember open(Place place, Access access);

    /** Rows that a new cluster begins with. */
    @FunctionalInterface
    interface FirstState {
        /**
         * The rows; read once, by one thread.
         *
         * @param founders the members of the new cluster, which the rows have to name
         */
        SortedRows rows(Membership founders);

        /**
         * Changes what was written, before the member begins with it. Afterwards the rows still name the founders.
         *
         * @param storage with all rows; stays the caller's to close
         */
        default void complete(StorageBackend storage, Membership founders) {}

        /** Whose data these are, if the member goes on as the one that it was; else the settings say who founds the new cluster. */
        default Optional<KeptMember> kept() {
            return Optional.empty();
        }
    }

    /**
     * A member that is still itself.
     *
     * @param clusterId 0 for that of a cluster which these members have founded
     * @param members with this one
     */
    record KeptMember(long clusterId, MemberId memberId, Membership members) {}

    /**
     * Opens a directory to read what is left of it: damaged files are no obstacle, nor that the file is missing which says whose it is. The
     * parts are those that wrote it, or that a server would choose by itself.
     *
     * @return whose {@link StoppedMember#identity()} has the cluster id 0 if it is lost, and then tells no member either
     */
    StoppedMember openDamaged(Place place);

    /**
     * Makes the data directory of a member that founds a new cluster. If that fails, or the process is asked to end meanwhile, what was
     * written is taken away. Blocks.
     *
     * @param settings of the server, as on its command line: {@code --data-dir}, {@code --name} and those that are called
     *     {@code --initial-...}
     */
    MemberIdentity found(List<String> settings, FirstState state);

    /** Builds a state like {@link #found}, and then deletes the directory. For work that needs a temporary storage. */
    void rehearse(List<String> settings, FirstState state);
}

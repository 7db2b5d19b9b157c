package io.kvorum.server.offline;

import io.kvorum.spi.ComponentException;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.ServiceLookup;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.spi.storage.SortedRows;
import io.kvorum.state.OfflineStorage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;

/** Opens and creates the data directories of stopped members. Failures are {@link ComponentException}s with a message for the user. */
public interface MemberFiles {
    /** The implementation from the server libraries that this program is installed with. */
    static MemberFiles ofServer() {
        return ServiceLoader.load(MemberFiles.class)
                .findFirst()
                .orElseThrow(() -> new ComponentException(
                        "the server's libraries are missing from this program's lib directory; reinstall Kvorum"));
    }

    /**
     * Returns a copy with the settings of a member, in place of this process's variables. Only the settings of the storage, the log and
     * their decorators apply.
     *
     * @param flags {@code --config-file}, {@code --plugin-dir}, and those that {@link #flagsAmong} accepts
     */
    MemberFiles withSettings(List<String> flags, Map<String, String> variables);

    /** The names that are such settings, each with whether it is a boolean. Loads the plug-ins. */
    Map<String, Boolean> flagsAmong(Set<String> names);

    /** Whether the settings give a new directory a byte-changing decorator. */
    boolean selectsDecorators();

    /** Whether the variables, or the file that they name, give a new directory other byte-changing decorators than it would have. */
    boolean variablesSelectDecorators();

    /** Finds the plug-ins that extend other plug-ins, in the directory from which storage plug-ins are loaded. */
    ServiceLookup services();

    /** How a directory is opened. */
    enum Access {
        /** Nothing on disk changes; writes are discarded. */
        READ,
        /** The storage and the log may be modified. */
        WRITE
    }

    /**
     * Opens a directory of any format that this release supports, and locks it until it is closed; only readers can share it. Blocks while
     * another process holds a conflicting lock, for at most {@link Place#patience()}.
     */
    StoppedMember open(Place place, Access access);

    /** The initial state of a new cluster. */
    @FunctionalInterface
    interface FirstState {
        /**
         * The rows; read once, by one thread.
         *
         * @param founders the members of the new cluster, which the rows must list
         */
        SortedRows rows(Membership founders);

        /**
         * Modifies the written rows before the member first starts. Afterwards they must still list the founders.
         *
         * @param storage contains all rows; the caller closes it
         */
        default void complete(OfflineStorage storage, Membership founders) {}

        /** The identity that the member keeps; empty if the settings determine the founders of the new cluster. */
        default Optional<KeptMember> kept() {
            return Optional.empty();
        }
    }

    /**
     * An existing identity that a member keeps.
     *
     * @param clusterId 0 to use the ID of a cluster that these members would found
     * @param members includes this member
     */
    record KeptMember(long clusterId, MemberId memberId, Membership members) {}

    /**
     * Opens a directory to read what is left of it, even if files are damaged or the identity file is missing. It uses the plug-ins that
     * wrote the data, or those of the settings if those are unknown.
     *
     * @return a member whose {@link StoppedMember#identity()} has cluster ID 0 and a meaningless member ID if the identity is lost
     */
    StoppedMember openDamaged(Place place);

    /**
     * Creates the data directory of a member that founds a new cluster. If that fails, or is interrupted by Ctrl-C or SIGTERM, the partial
     * data is deleted. Blocks.
     *
     * @param settings server command-line flags: {@code --data-dir}, {@code --name} and the {@code --initial-...} flags. The decorators
     *     that they name are added to those of the member's settings, unless {@link #withSettings} got a flag for that list
     */
    MemberIdentity found(List<String> settings, FirstState state);

    /** Builds a state like {@link #found}, and then deletes the directory. For work that needs a temporary storage. */
    void rehearse(List<String> settings, FirstState state);
}

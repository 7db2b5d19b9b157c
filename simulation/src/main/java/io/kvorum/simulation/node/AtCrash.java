package io.kvorum.simulation.node;

/** What a crash of its member does to a storage or a log on real files. */
public enum AtCrash {
    /**
     * The next life gets a copy of the files as they are, as after {@code kill -9}. For a storage that writes on lanes of its
     * runtime only: nobody else may write while files are copied.
     */
    KILLED,
    /** It is closed, and the next life goes on with its files: for a storage with threads of its own. */
    CLOSED
}

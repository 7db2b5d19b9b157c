package io.kvorum.state.v2;

/** The kind of the node at a path of the v2 API. */
public enum NodeKind {
    FILE,
    DIRECTORY,
    MISSING
}

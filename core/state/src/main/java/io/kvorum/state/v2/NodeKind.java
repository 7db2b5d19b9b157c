package io.kvorum.state.v2;

/** What the tree has at a path. */
public enum NodeKind {
    FILE,
    DIRECTORY,
    MISSING
}

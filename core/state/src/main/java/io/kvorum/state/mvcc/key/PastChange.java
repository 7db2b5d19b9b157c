package io.kvorum.state.mvcc.key;

/** A change with its position in the history. */
public record PastChange(long revision, int sub, Change change) {}

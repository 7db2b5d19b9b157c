/** Rows of the history on their way to the storage and back, and those that are kept in memory. */
package io.kvorum.state.mvcc.row;

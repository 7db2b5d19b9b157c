/** The keys in memory, each with the revisions of its changes. */
package io.kvorum.state.mvcc.index;

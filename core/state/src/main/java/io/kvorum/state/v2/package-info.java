/**
 * The keys of etcd's v2 API: a tree in memory, whose rows are in the storage, and the last thousand events.
 *
 * <p>The apply lane changes the tree. It is made of immutable nodes, so that readers look at the state of one moment for as
 * long as they like, and nobody locks.
 */
package io.kvorum.state.v2;

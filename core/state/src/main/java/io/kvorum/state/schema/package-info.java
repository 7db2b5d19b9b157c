/**
 * What a member has on its disk: every keyspace and every kind of row, with a number that never changes and the release that it
 * came with. The parts of the state write by this description; snapshots, backups and restored members are read and written
 * by it.
 */
package io.kvorum.state.schema;

/**
 * Moves the data of a stopped member: from etcd's directory to one of Kvorum, back, or from one storage of Kvorum to another. etcd's database
 * is read and written by {@link io.kvorum.state.etcdfile}; here is its log, which may have what the database of a killed etcd lacks.
 */
@NullMarked
package io.kvorum.utl.migrate;

import org.jspecify.annotations.NullMarked;

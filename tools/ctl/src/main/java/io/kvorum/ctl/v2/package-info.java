/**
 * The commands of etcdctl 3.4 for etcd's v2 API ({@code ETCDCTL_API=2}): a tree of keys over HTTP, for clusters that still have one.
 * Nothing here is loaded for any other command.
 */
@NullMarked
package io.kvorum.ctl.v2;

import org.jspecify.annotations.NullMarked;

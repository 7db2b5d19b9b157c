/**
 * The snapshot file of etcd, which is an image of its database: a tree of pages for each bucket of rows, and one for their
 * names. Knows the form of the file and nothing of what the rows mean.
 */
package io.kvorum.state.etcdfile;

/** The commands in the log: each carries one of etcd's requests, with the caller and the time. */
package io.kvorum.state.command;

/** What a member does for its cluster: it publishes itself, and as the leader decides the version that all speak. */
package io.kvorum.engine.cluster;

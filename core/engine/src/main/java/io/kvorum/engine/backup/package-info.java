/** Sends the whole state as a file that etcd's own tools restore from (R315, R316). */
package io.kvorum.engine.backup;

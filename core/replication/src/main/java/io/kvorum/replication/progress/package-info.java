/** What a leader knows of its followers. */
package io.kvorum.replication.progress;

/** Threads, log, messages and snapshots around the core. */
package io.kvorum.replication.driver;

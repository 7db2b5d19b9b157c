/** Bounded queues by which other threads hand requests to the protocol lane. */
package io.kvorum.replication.driver.mail;

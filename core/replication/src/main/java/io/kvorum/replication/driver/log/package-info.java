/** Records of the write-ahead log: written, fetched, replayed, and watched for room. */
package io.kvorum.replication.driver.log;

/** What is measured and told of the algorithm. */
package io.kvorum.replication.driver.status;

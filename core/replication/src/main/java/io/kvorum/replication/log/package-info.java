/** The log as the core knows it: indexes, terms, and what is stored. */
package io.kvorum.replication.log;

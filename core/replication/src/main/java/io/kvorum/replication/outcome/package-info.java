/** What the core has decided, for the driver to do. */
package io.kvorum.replication.outcome;

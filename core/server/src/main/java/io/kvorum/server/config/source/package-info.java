/** Where values come from: flags, variables, a file; and what is wrong with them. */
package io.kvorum.server.config.source;

/** The ports for clients: the chosen transports, what they share, and where they listen. */
package io.kvorum.server.clients;

/** What the settings say of TLS: the rules that they keep, and the identities that are made of them. */
package io.kvorum.server.config.tls;

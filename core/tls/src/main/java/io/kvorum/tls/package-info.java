/**
 * Certificates, keys, authorities and revocation lists from files, the same for clients' and members' ports, for members as
 * clients of one another, and for tools. {@link io.kvorum.tls.FileIdentity} reads them again when they change.
 */
package io.kvorum.tls;

/** The DER encodings of certificates, keys and revocation lists. */
package io.kvorum.tls.pem;

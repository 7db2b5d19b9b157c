/** The forms in which certificates, keys and revocation lists stand in files: blocks of text, and DER. */
package io.kvorum.tls.pem;

/** Certificates for tests of TLS. */
package io.kvorum.tck.certificate;

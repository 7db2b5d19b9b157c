/**
 * The authenticator {@code token-login}: verifies JSON Web Tokens from an outside issuer against the issuer's public keys (JWKS).
 *
 * <p>It uses JJWT, which the server already needs for its own tokens and which supports EdDSA without a further library. Nimbus
 * JOSE+JWT would compete with the version that Spring Security brings to an embedding application.
 */
@NullMarked
package io.kvorum.tokenlogin;

import org.jspecify.annotations.NullMarked;

/** Tokens that prove themselves by a signature: what the setting {@code auth-token} says, and the tokens (R216, C30, C31). */
package io.kvorum.server.token;

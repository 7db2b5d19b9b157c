/**
 * Authenticators turn a password, a token or a client certificate into a user and roles. Only the member that receives a call
 * authenticates it. The roles and their permissions are part of the replicated state, which authorises the call.
 *
 * <table>
 * <caption>Rules for every authenticator; module {@code tck} has a test for each</caption>
 * <tr><td>AUT-1</td><td>A valid credential yields its user and roles, with an expiry time in the future, each time it is
 * presented.</td></tr>
 * <tr><td>AUT-2</td><td>An invalid, malformed or unsupported credential yields an empty result, not an identity or a
 * failure.</td></tr>
 * <tr><td>AUT-3</td><td>Calls may overlap, and each result belongs to the credential of its call.</td></tr>
 * <tr><td>AUT-4</td><td>{@code authenticate} does not block. If an outside system does not respond, the result still completes,
 * and a failure contains no password or token.</td></tr>
 * <tr><td>AUT-5</td><td>An identity is root only if a setting maps it to root, never because of its name or the name of one of its
 * groups.</td></tr>
 * <tr><td>AUT-6</td><td>{@code close} may be called repeatedly, and pending results still complete.</td></tr>
 * </table>
 */
@NullMarked
package io.kvorum.spi.auth;

import org.jspecify.annotations.NullMarked;

/**
 * Who is behind a call (R210-R240): tokens and passwords.
 *
 * <p>A call is judged twice. At admission its token becomes a {@link io.kvorum.state.access.Caller}; where the request is
 * executed, the rights of that caller are looked up in the state of that moment.
 */
package io.kvorum.engine.auth;

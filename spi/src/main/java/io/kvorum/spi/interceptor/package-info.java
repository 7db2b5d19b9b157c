/**
 * Interceptors see a client call before its service does, whichever transport it arrived on. A few calls, such as those for statistics, are not intercepted. They let it proceed or refuse it,
 * and can observe how it ends.
 *
 * <table>
 * <caption>Rules for every interceptor</caption>
 * <tr><td>INT-1</td><td>Every call is decided exactly once, by {@code proceed} or {@code refuse}, including calls of methods that the
 * interceptor does not know.</td></tr>
 * <tr><td>INT-2</td><td>{@code intercept} and end listeners never block.</td></tr>
 * <tr><td>INT-3</td><td>{@code intercept} and end listeners may be called from any thread, concurrently.</td></tr>
 * <tr><td>INT-4</td><td>End listeners do not throw, whether the call succeeded, failed or was cancelled.</td></tr>
 * <tr><td>INT-5</td><td>An interceptor keeps no reference to a call that has ended.</td></tr>
 * <tr><td>INT-6</td><td>{@code close} may be called repeatedly, and while calls are still in progress.</td></tr>
 * </table>
 */
@NullMarked
package io.kvorum.spi.interceptor;

import org.jspecify.annotations.NullMarked;

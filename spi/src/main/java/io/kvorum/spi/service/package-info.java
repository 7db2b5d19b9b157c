/**
 * The extension point for services, which add RPCs to the client port. A service runs on the member that receives a call, on top of
 * etcd's services. It adds no log command and no stored format.
 *
 * <table>
 * <caption>Rules for services; module {@code tck} has a test for each</caption>
 * <tr><td>SVC-1</td><td>The declared RPCs match their {@code .proto} file, and their names and paths are new.</td></tr>
 * <tr><td>SVC-2</td><td>Every unary call ends exactly once, whether its inner calls succeed or fail.</td></tr>
 * <tr><td>SVC-3</td><td>A caller gets only results of inner calls that carried its own identity.</td></tr>
 * <tr><td>SVC-4</td><td>A write whose outcome is unknown is not repeated.</td></tr>
 * <tr><td>SVC-5</td><td>{@code close} may be called repeatedly, and while calls are still in progress.</td></tr>
 * <tr><td>SVC-13</td><td>A stream responds or ends, whether its inner calls succeed or fail. It ends at most once, and sends nothing afterwards.</td></tr>
 * <tr><td>SVC-14</td><td>A response that the sink has refused is offered again, before any other.</td></tr>
 * <tr><td>SVC-15</td><td>A cancelled stream leaves no repeating timer and no inner stream behind.</td></tr>
 * </table>
 *
 * <table>
 * <caption>What the server guarantees to a service; the server's own tests check each</caption>
 * <tr><td>SVC-6</td><td>Timers run on the service's thread, never early, and only after all services have been created. An exception in one
 * is logged, and stops neither the member nor a repetition.</td></tr>
 * <tr><td>SVC-7</td><td>A leadership listener is called on the service's thread, first with the current state and then with each
 * change.</td></tr>
 * <tr><td>SVC-8</td><td>{@code userOf} gives the name of the user whose permissions the call's inner calls have.</td></tr>
 * <tr><td>SVC-9</td><td>Calls with {@code ownContext} have the permissions of the local user {@code kvorum-service/NAME}. No token,
 * password or certificate identifies that user.</td></tr>
 * <tr><td>SVC-10</td><td>A service can call any service by name. That call passes the same interceptors and checks as a client's.</td></tr>
 * <tr><td>SVC-11</td><td>A local user's call or stream keeps its identity after its token has expired. It loses that identity when the user
 * is deleted or gets a new password.</td></tr>
 * <tr><td>SVC-12</td><td>Calls that are pending in one method do not cause calls of another method to be refused.</td></tr>
 * <tr><td>SVC-16</td><td>Gauges are computed on the service's thread. A gauge that throws an exception loses only its sample, and a blocked
 * service does not block {@code /metrics}.</td></tr>
 * <tr><td>SVC-17</td><td>While a cluster has a leader that reports its services, and a running voter has the service, one such voter
 * becomes responsible for its background work. Listeners are called as in SVC-7.</td></tr>
 * </table>
 */
@NullMarked
package io.kvorum.spi.service;

import org.jspecify.annotations.NullMarked;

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
 * </table>
 */
@NullMarked
package io.kvorum.spi.service;

import org.jspecify.annotations.NullMarked;

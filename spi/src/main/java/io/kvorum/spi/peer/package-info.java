/**
 * Talk among members: messages that may be lost, calls that are answered, snapshots with back-pressure.
 *
 * <table>
 * <caption>Rules that every transport keeps; module {@code tck} has a test for each</caption>
 * <tr><td>PEER-1</td><td>{@code send} neither blocks nor throws.</td></tr>
 * <tr><td>PEER-2</td><td>A message may be dropped, delayed or duplicated; it is never altered.</td></tr>
 * <tr><td>PEER-3</td><td>Order per pair of members, channel and urgency, while a connection lives.</td></tr>
 * <tr><td>PEER-4</td><td>Members of other clusters and removed members are rejected. A sender of the same cluster that is
 * not in the membership is heard and can be answered, as the membership may be older than the sender; how many of them is
 * bounded, and the next membership forgets them. Strangers, who know no cluster yet, may only call channels
 * {@code members} and {@code version} ({@link io.kvorum.spi.peer.OpenChannel}).</td></tr>
 * <tr><td>PEER-5</td><td>Snapshots travel on a stream of their own, with back-pressure.</td></tr>
 * <tr><td>PEER-6</td><td>A call ends as an answer, as unreachable (certainly not handled) or as unknown.</td></tr>
 * <tr><td>PEER-7</td><td>A member that is not where the membership says is found where it advertises to be, as soon as it
 * has reached this one: what was committed last may be known to neither of them.</td></tr>
 * <tr><td>PEER-8</td><td>Optional, and needed for {@code --auto-rejoin} and {@code --join}: a transport without a cluster ID listens too,
 * and accepts calls on the {@code members} channel from members and non-members, but none on {@code raft}.</td></tr>
 * <tr><td>PEER-9</td><td>Any thread may call the transport. A receiver gets one call at a time for each sender and urgency.</td></tr>
 * <tr><td>PEER-10</td><td>Optional: call {@code onPeerGone} when a member has closed its connections and a new one fails. Raft then
 * starts an election without waiting for the timeout.</td></tr>
 * <tr><td>PEER-11</td><td>Timeouts for connections and handshakes are at least {@code PeerContext.electionTimeout}.</td></tr>
 * <tr><td>PEER-12</td><td>Only {@code start} and {@code close} may block. Receivers do not block.</td></tr>
 * <tr><td>PEER-13</td><td>If a message does not fit in the bounded queue, {@code send} drops it and counts the drop. {@code call} and
 * {@code sendSnapshot} fail with {@code PeerCallException}, and {@code start} throws {@code ComponentException}.</td></tr>
 * <tr><td>PEER-14</td><td>{@code setPeers} and {@code close} may be repeated, and {@code close} ends all connections. A call is
 * retried only if it was certainly not handled.</td></tr>
 * <tr><td>PEER-15</td><td>The receiver owns the bytes that it gets. The sender keeps ownership of a snapshot's source.</td></tr>
 * <tr><td>PEER-16</td><td>A {@code call} to an address works before {@code start}, because a joining server queries the members with
 * cluster ID 0.</td></tr>
 * <tr><td>PEER-17</td><td>The server reserves the ports of the listen URLs until {@code start}, which binds them. If the URLs are not
 * TCP addresses, {@code listensOnSockets} returns false.</td></tr>
 * <tr><td>PEER-18</td><td>Messages of any size arrive, including empty ones. If a setting limits the size, {@code messageBytesMax}
 * returns it.</td></tr>
 * <tr><td>PEER-19</td><td>A handshake that a member rejects at its known address is reported to {@code PeerContext.onRefused}. The
 * server stops if this member has been removed, and reports other reasons to the operator.</td></tr>
 * <tr><td>PEER-20</td><td>{@code https} URLs use TLS, with the current credentials of {@code serverIdentity} and
 * {@code clientIdentity} for each connection, and verify both sides. The transport takes {@code serverIdentity} at the latest when a
 * TLS handshake begins, unless {@code securesPeers} returns true.</td></tr>
 * <tr><td>PEER-21</td><td>Connections come from the address that {@code localAddressTowards} returns, which matters on a host with
 * several addresses.</td></tr>
 * <tr><td>PEER-22</td><td>The transport reconnects by itself after a break, a restart or a change of address. {@code peerState} shows
 * whether it is connected.</td></tr>
 * <tr><td>PEER-23</td><td>Urgent messages, such as heartbeats, do not wait behind the others.</td></tr>
 * <tr><td>PEER-24</td><td>Recommended: a member that does not read, or a client that sends nothing, does not delay the traffic to other members.</td></tr>
 * <tr><td>PEER-25</td><td>Recommended: a connection that stays open but carries nothing is replaced.</td></tr>
 * <tr><td>PEER-26</td><td>Recommended: {@code close} ends the transport's threads.</td></tr>
 * <tr><td>PEER-27</td><td>Recommended: {@code sendSnapshot} fails if the source throws or sealing fails.</td></tr>
 * </table>
 */
package io.kvorum.spi.peer;

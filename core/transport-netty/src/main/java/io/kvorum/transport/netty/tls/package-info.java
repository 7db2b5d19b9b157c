/** TLS on connections of Netty, for the ports of clients and members: native code where it is there, the JDK's otherwise. */
package io.kvorum.transport.netty.tls;

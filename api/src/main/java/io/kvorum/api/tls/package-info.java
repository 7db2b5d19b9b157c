/** TLS for the server's gRPC clients that connect to other clusters. */
package io.kvorum.api.tls;

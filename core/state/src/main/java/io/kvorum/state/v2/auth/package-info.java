/** Users and roles of the v2 API, and their rows. */
package io.kvorum.state.v2.auth;

/** Users and roles as entries change them, and their rows. */
package io.kvorum.state.auth;

/** Who may do what in the v2 API. */
package io.kvorum.engine.v2.auth;

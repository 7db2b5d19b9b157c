/** Members, version and alarms as entries change them. */
package io.kvorum.state.cluster;

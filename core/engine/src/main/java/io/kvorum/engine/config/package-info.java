/** What an engine is told when it is made. */
package io.kvorum.engine.config;

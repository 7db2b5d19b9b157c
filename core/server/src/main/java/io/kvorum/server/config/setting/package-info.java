/** Every setting that there is, with its name, meaning and bounds. */
package io.kvorum.server.config.setting;

/** Commands on members: health, membership, alarms, backups. */
@NullMarked
package io.kvorum.ctl.cluster;

import org.jspecify.annotations.NullMarked;

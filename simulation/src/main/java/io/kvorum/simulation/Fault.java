package io.kvorum.simulation;

import io.kvorum.tck.sim.disk.CrashLoss;
import java.time.Duration;

/**
 * Something bad that happens to the world. Members are named by their place, from 0 on; {@link #LEADER} is whoever leads
 * when it happens.
 */
sealed interface Fault {
    /** Whoever leads. */
    int LEADER = -1;

    /** What coverage counts it as. */
    String name();

    /** The text for a trace, in which the given target, such as {@code member=3}, replaces the place that the plan names. */
    default String describe(String target) {
        return toString()
                .replaceFirst("(member|groups|survivor|host)=-?\\d+", target)
                .replaceAll("PT([-\\d.]+)S", "$1 s");
    }

    /** A fault that is aimed at one place. */
    sealed interface OfMember extends Fault {
        int member();
    }

    /** A member loses its process, or its power, and starts again after a while. */
    record Crash(int member, CrashLoss loss, Duration down) implements OfMember {
        @Override
        public String name() {
            return "crashes";
        }
    }

    /** A member crashes right before or right after a durable step of its disk that is yet to come. */
    record CrashAtStep(int member, int stepsAhead, boolean after, CrashLoss loss, Duration down) implements OfMember {
        @Override
        public String name() {
            return "crashes at a durable step";
        }
    }

    /** All members crash at once. */
    record CrashAll(CrashLoss loss, Duration down) implements Fault {
        @Override
        public String name() {
            return "crashes of all members";
        }
    }

    /** A member is cut off from all others. */
    record Isolate(int member, Duration duration) implements OfMember {
        @Override
        public String name() {
            return "isolated members";
        }
    }

    /** The members fall into two groups that do not hear one another; bit i tells the group of member i. */
    record Split(int groups, Duration duration) implements Fault {
        @Override
        public String name() {
            return "partitions";
        }
    }

    /** A member hears the others, but they do not hear it; or the other way round. */
    record OneWay(int member, boolean mute, Duration duration) implements OfMember {
        @Override
        public String name() {
            return "one-way partitions";
        }
    }

    /** The messages from and to a member are kept back, and arrive together at the end. */
    record Hold(int member, Duration duration) implements OfMember {
        @Override
        public String name() {
            return "members whose messages were held";
        }
    }

    /** A member is cut off, all other links work again, and the others are told that it is gone. */
    record Depose(int member, Duration duration) implements OfMember {
        @Override
        public String name() {
            return "deposed members";
        }
    }

    /** Each of the next occurrences of a cue is followed by a fault of its member, until {@code times} have happened. */
    record Triggered(
            FaultTriggers.Cue cue, int times, Duration delay, FaultTriggers.Reaction reaction, Duration duration)
            implements Fault {
        @Override
        public String name() {
            return "faults planned for a cue";
        }
    }

    /** The network loses, repeats and delays messages. */
    record Weather(double loss, double duplication, Duration delayMaximum, Duration duration) implements Fault {
        @Override
        public String name() {
            return "bad weather on the network";
        }
    }

    /** A member's process stands still while time goes on. */
    record Pause(int member, Duration duration) implements OfMember {
        @Override
        public String name() {
            return "pauses";
        }
    }

    /** A member runs in short bursts only. */
    record Slow(int member, Duration duration) implements OfMember {
        @Override
        public String name() {
            return "slow members";
        }
    }

    /** Every sync of the log takes long, on a member and those that follow it, {@code count} in all. */
    record SlowDisks(int member, int count, Duration syncTime, Duration duration) implements OfMember {
        @Override
        public String name() {
            return "slow disks";
        }
    }

    /** A member's wall clock jumps. */
    record WallJump(int member, Duration skew) implements OfMember {
        @Override
        public String name() {
            return "jumps of the wall clock";
        }
    }

    /** A member's clock runs a little fast or slow from now on. */
    record Drift(int member, double rate) implements OfMember {
        @Override
        public String name() {
            return "drifting clocks";
        }
    }

    /** The next sync, or the next write, of a member's disk fails. */
    record DiskError(int member, boolean sync) implements OfMember {
        @Override
        public String name() {
            return sync ? "failed syncs" : "failed writes";
        }
    }

    /** A member's disk is full for a while. */
    record FullDisk(int member, Duration duration) implements OfMember {
        @Override
        public String name() {
            return "full disks";
        }
    }

    /**
     * All members but one are lost for good; that one is started as the only member of the cluster. If it may not, as it
     * was about to be removed, the next one is.
     */
    record LostMajority(int survivor, CrashLoss loss, Duration down) implements Fault {
        @Override
        public String name() {
            return "lost majorities";
        }
    }

    /** Somebody who is no member talks to all of them as if he were one. */
    record Intruder(Duration duration) implements Fault {
        @Override
        public String name() {
            return "intruders";
        }
    }

    /** A member goes down and loses its disk, which it may if entries are kept outside of the members. */
    record Emptied(int member, Duration down) implements OfMember {
        @Override
        public String name() {
            return "emptied members";
        }
    }

    /** A fault of the healing scenario. The duration is the downtime, the age of a disk image, or the operator's delay. */
    record Healing(Kind kind, int host, Duration duration) implements Fault {
        enum Kind {
            WIPE("wiped disks"),
            ROLLBACK("disk images taken"),
            DAMAGE("damaged files"),
            DIVERGENCE("silent corruptions"),
            JOIN("hosts started to join"),
            LEAVE("members asked to leave"),
            IMPOSTOR("impostors"),
            EMPTIED_MAJORITY("emptied majorities"),
            /** Only as the first event of a plan, where it also makes the first host the only founder. */
            GROWTH("clusters grown from one member"),
            /** Only as the first event of a plan, where it also makes the founders begin with a backup. */
            RESTORE("clusters founded by a restore"),
            OUTDATED_FLAGS("outdated flags"),
            VANISHED_MOUNT("vanished mounts"),
            LATE_MOUNTS("restarts with late mounts"),
            WIPED_FIRST("restarts that began with a wiped host"),
            REJECTED_CERTIFICATE("wiped hosts with a rejected certificate"),
            /** Crashes a host at one of its next disk operations, unless its member is running. */
            DIRECTORY_CRASH("crashes planned in a data directory"),
            /** Fills the disk of a host, whether or not it has a member. */
            FULL_VOLUME("full volumes");

            private final String counted;

            Kind(String counted) {
                this.counted = counted;
            }
        }

        @Override
        public String name() {
            return kind.counted;
        }
    }

    /** Processes crash shortly after the next occurrence of a step. */
    record CrashAtJoinStep(JoinStep step, Victims victims, Duration delay, CrashLoss loss, Duration down)
            implements Fault {
        enum Victims {
            LEADER,
            NEWCOMERS,
            ALL
        }

        @Override
        public String name() {
            return "crashes planned for a join step";
        }
    }

    /** The clients send requests at a high rate. */
    record Burst(Duration duration) implements Fault {
        @Override
        public String name() {
            return "bursts of requests";
        }
    }

    /** Something goes wrong with what members share, such as a database. */
    record Shared(String name, Duration duration) implements Fault {}

    /** Leadership is handed over to a member. */
    record Transfer(int member) implements OfMember {
        @Override
        public String name() {
            return "wishes for transfer of leadership";
        }
    }
}

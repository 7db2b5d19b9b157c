package io.kvorum.engine.config;

/** What an engine is told about its node and its bounds. */
public record EngineConfig(
        MemberIdentity member,
        Timing timing,
        Limits limits,
        CompactionPace compaction,
        Reconfiguration reconfiguration,
        Authentication authentication,
        Upkeep upkeep) {
    /** A member that is more entries than this behind what is committed takes no further requests (R59). */
    public static final int BACKLOG_MAX = 5_000;
}

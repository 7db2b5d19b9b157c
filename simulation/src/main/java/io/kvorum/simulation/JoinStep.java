package io.kvorum.simulation;

/** The steps of founding, joining and replacing at which the simulation crashes processes. */
enum JoinStep {
    APPLYING("a process asked for admission"),
    AGREED("a founder agreed"),
    DECIDED("a process was admitted"),
    PROPOSED("a membership change was proposed"),
    ADDED("a learner was added"),
    REMOVED("a member was removed"),
    PROMOTED("a learner was promoted");

    private final String event;

    JoinStep(String event) {
        this.event = event;
    }

    /** The name under which {@link Coverage} counts crashes at this step. */
    String crashes() {
        return "crashes after " + event;
    }
}

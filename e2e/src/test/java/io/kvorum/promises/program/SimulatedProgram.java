package io.kvorum.promises.program;

import io.kvorum.examples.wholefile.WholeFileInSimulation;
import io.kvorum.simulation.SingleMemberRun;

/** Runs the storage of the page in the simulation, as its author would. */
public final class SimulatedProgram {
    private SimulatedProgram() {}

    /**
     * Runs once, from one seed.
     *
     * @param arguments a directory for its files
     */
    public static void main(String[] arguments) {
        SingleMemberRun.Result result = WholeFileInSimulation.run(1);
        System.out.println("violations " + result.violations() + ", wrote " + (result.revisions() > 0));
    }
}

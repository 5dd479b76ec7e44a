package io.coordination.test.simulation;

import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a simulation run, derived from its seed.
 *
 * @param voters the initial number of voters
 * @param workers the number of instances that never vote
 * @param faultsPerGrant the number of faults per lease duration
 * @param lossRate the fraction of messages that is lost
 * @param delayMillis the typical delay of a message
 * @param dataDirectories whether voters store an upper bound for their fencing tokens on disk
 * @param rollouts whether the list of voters changes
 * @param fresh whether voters may vote immediately after all of them have restarted
 * @param injectedFault a fault that the guarantees exclude but that is injected anyway; null in most runs
 */
record SimulationSettings(
        int voters,
        int workers,
        int faultsPerGrant,
        double lossRate,
        double duplicationRate,
        int delayMillis,
        boolean dataDirectories,
        boolean rollouts,
        boolean fresh,
        @Nullable Exemption injectedFault) {

    static SimulationSettings random(SplittableRandom random) {
        Exemption injectedFault = random.nextInt(5) == 0
                ? List.of(Exemption.values()).get(random.nextInt(Exemption.values().length))
                : null;
        boolean fresh =
                injectedFault == Exemption.FRESH_WITH_SURVIVOR || injectedFault == null && random.nextInt(8) == 0;
        boolean rollouts = !fresh && random.nextInt(3) == 0;
        return new SimulationSettings(
                !rollouts && random.nextInt(3) == 0 ? 5 : 3,
                fresh ? 0 : 1 + random.nextInt(3),
                random.nextInt(4),
                random.nextInt(3) == 0 ? 0.3 * random.nextDouble() : 0.02 * random.nextDouble(),
                0.1 * random.nextDouble(),
                1 + random.nextInt(20),
                random.nextInt(2) == 0,
                rollouts,
                fresh,
                injectedFault);
    }

    boolean isInjected(Exemption exemption) {
        return injectedFault == exemption;
    }
}

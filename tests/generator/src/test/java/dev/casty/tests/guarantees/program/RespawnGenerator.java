package dev.casty.tests.guarantees.program;

import java.util.List;
import java.util.stream.Stream;

/** Adds an {@link Action.Respawn} to the program of a cluster. In one process, every spawn takes effect at once. */
final class RespawnGenerator {
    private RespawnGenerator() {}

    /** Half of the programs begin with it, because its outcome is certain only before the first fault. */
    static Program addTo(Program program) {
        if (!program.storage().isCluster()) {
            return program;
        }
        var choices = new Choices(program.seed(), Feature.RESPAWN);
        var respawn = new Action.Respawn(choices.node(), choices.node());
        return choices.oneIn(2)
                ? choices.insert(program, List.of(respawn))
                : program.withActions(Stream.concat(Stream.of(respawn), program.actions().stream())
                        .toList());
    }
}

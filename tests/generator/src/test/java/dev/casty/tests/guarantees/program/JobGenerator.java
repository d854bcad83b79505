package dev.casty.tests.guarantees.program;

import java.util.List;

/** Puts jobs for the pool between the actions of a program, so that they meet its faults and deployments. */
final class JobGenerator {
    private static final List<Way> WAYS = List.of(Way.ASK, Way.ONCE, Way.DELIVERY);
    private static final List<Integer> MILLIS = List.of(0, 1, 20, 400);

    private JobGenerator() {}

    static Program addTo(Program program) {
        var choices = new Choices(program.seed(), Feature.POOLS);
        return choices.interleave(
                program,
                () -> choices.oneIn(3)
                        ? new Action.Order(choices.node(), choices.oneOf(WAYS))
                        : new Action.Jobs(
                                choices.node(), choices.between(1, 7), choices.oneOf(MILLIS), choices.oneIn(4)));
    }
}

package dev.casty.tests.guarantees.program;

/** Puts events, and messages for their subscribers, between the actions of a program. */
final class SubscriptionGenerator {
    private SubscriptionGenerator() {}

    static Program addTo(Program program) {
        var choices = new Choices(program.seed(), Feature.SUBSCRIPTIONS);
        return choices.interleave(
                program,
                () -> choices.oneIn(2)
                        ? new Action.Poke(choices.node(), choices.between(0, Program.LISTENERS - 1), choices.oneIn(3))
                        : new Action.Publish(
                                choices.node(),
                                choices.between(0, Program.TOPICS - 1),
                                choices.between(1, choices.oneIn(8) ? 30 : 6)));
    }
}

package dev.casty.tests.guarantees.program;

import java.util.List;
import java.util.Set;

/**
 * Puts events, and messages for their subscribers, between the actions of a program. In a cluster, it may add an outage
 * that outlasts the leases of the subscribers' nodes.
 */
final class SubscriptionGenerator {
    private static final List<Fault> OUTAGES = List.of(Fault.PARTITION, Fault.DATABASE_OUTAGE, Fault.DATABASE_CUT);

    private SubscriptionGenerator() {}

    static Program addTo(Program program, Set<Fault> permitted) {
        var choices = new Choices(program.seed(), Feature.SUBSCRIPTIONS);
        var changed = choices.interleave(program, () -> choices.oneIn(2) ? poke(choices) : publish(choices));
        var outages = OUTAGES.stream()
                .filter(each -> permitted.contains(each) && each.appliesTo(program.storage()))
                .toList();
        if (outages.isEmpty() || choices.oneIn(2)) {
            return changed;
        }
        var outage = new Action.Inject(choices.oneOf(outages), choices.node(), choices.between(4_000, 15_000));
        return choices.insert(changed, List.of(poke(choices), poke(choices), new Action.Wait(500), outage));
    }

    private static Action poke(Choices choices) {
        return new Action.Poke(choices.node(), choices.between(0, Program.LISTENERS - 1), choices.oneIn(3));
    }

    private static Action publish(Choices choices) {
        return new Action.Publish(
                choices.node(), choices.between(0, Program.TOPICS - 1), choices.between(1, choices.oneIn(8) ? 30 : 6));
    }
}

package dev.casty.tests.guarantees.program;

import java.util.ArrayList;
import java.util.List;

/** Adds repairs to a program, for each kind of effect that its other features provide. */
final class RepairGenerator {
    private final Choices choices;
    private final List<Feature> features;

    RepairGenerator(long seed, List<Feature> features) {
        choices = new Choices(seed, Feature.REPAIR);
        this.features = features;
    }

    Program addTo(Program program) {
        var actions = new ArrayList<>(program.actions());
        for (int left = choices.between(1, 4); left > 0; left--) {
            var remedy = choices.oneOf(List.of(Remedy.values()));
            var actor = choices.oneOf(program.names());
            int at = choices.between(0, actions.size());
            if (!choices.oneIn(4)) {
                var target = targetOf(remedy, choices.oneOf(program.names()));
                boolean isRelayed = features.contains(Feature.OUTBOX) && isFromAnySender(target) && choices.oneIn(2);
                actions.add(
                        at++,
                        isRelayed
                                ? new Action.Enqueue(choices.node(), List.of((Command.Deliver) target), 0, true)
                                : choices.ask(actor, target));
                actions.add(at++, new Action.Wait(choices.oneOf(List.of(50, 1_000, 5_000))));
                actor = isRelayed ? Program.RELAY : actor;
                if (target instanceof Command.Deliver deliver && deliver.body().contains(new Command.Stash())) {
                    // A stashed message belongs to its receiver.
                    actor = deliver.receiver();
                    actions.add(at++, choices.ask(actor, new Command.Unstash()));
                    actions.add(at++, new Action.Wait(choices.oneOf(List.of(50, 1_000))));
                }
            } else if (choices.oneIn(2)) {
                actor += "/" + Program.CHILD;
            }
            // Two operators may have the same idea.
            for (int copies = choices.between(1, 2); copies > 0; copies--) {
                actions.add(
                        choices.between(at, Math.min(at + 3, actions.size())),
                        new Action.Repair(choices.node(), actor, remedy));
            }
        }
        return program.withActions(List.copyOf(actions));
    }

    /** Returns an effect for a remedy, because few programs happen to have one. Three failures make a dead letter. */
    private Command targetOf(Remedy remedy, String receiver) {
        var change = new Command.Change();
        if (remedy == Remedy.FIRE || remedy == Remedy.CANCEL) {
            return new Command.Remind("repaired", choices.between(4_000, 12_000), choices.oneIn(2), List.of(change));
        }
        var failure = new Command.Throw(choices.between(3, remedy == Remedy.RESEND ? 4 : 6));
        var body = List.<Command>of(change, failure);
        var stashed = List.<Command>of(new Command.Stash(), change, failure);
        var targets = new ArrayList<Command>(List.of(
                new Command.Call(Command.Style.BLOCKING, choices.oneOf(List.of(0, 5)), body),
                new Command.Deliver(receiver, body),
                new Command.Deliver(receiver, choices.oneIn(2) ? body : stashed)));
        // The other kinds never become dead letters.
        if (remedy != Remedy.RESEND && features.contains(Feature.FOLLOWERS)) {
            targets.add(new Command.Deliver(
                    FollowerGenerator.FOLLOWER, Command.Terms.EVENT, choices.oneIn(2) ? body : stashed));
            targets.add(new Command.Call(Command.Style.EVENT, failure.failures(), List.of()));
        }
        if (remedy != Remedy.RESEND && features.contains(Feature.INVOKE)) {
            targets.add(new Command.Invoke(receiver, 20_000, choices.oneIn(3), body));
        }
        return choices.oneOf(targets);
    }

    /** Whether a transaction can send the message too. */
    private static boolean isFromAnySender(Command target) {
        return target instanceof Command.Deliver deliver
                && deliver.terms() == Command.Terms.PLAIN
                && deliver.receiver().endsWith(Program.KEYED);
    }
}

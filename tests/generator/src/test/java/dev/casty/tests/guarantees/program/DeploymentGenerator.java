package dev.casty.tests.guarantees.program;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Spreads the steps of a deployment, and sometimes of its rollback, among the actions of a program. */
final class DeploymentGenerator {
    private static final int NODES = 3;

    private final Choices choices;
    private final List<Feature> features;

    DeploymentGenerator(long seed, List<Feature> features) {
        this.features = features;
        choices = new Choices(seed, Feature.DEPLOY);
    }

    Program addTo(Program program) {
        var release =
                choices.oneOf(List.of(Release.COMPATIBLE, Release.COMPATIBLE, Release.MIGRATING, Release.ONE_WAY));
        boolean canRoll = !program.storage().isOneProcess() && release != Release.ONE_WAY;
        var steps = new ArrayList<>(rollout(release, canRoll));
        if (release != Release.ONE_WAY && choices.oneIn(3)) {
            // The rollback may begin before the rollout is complete.
            steps.subList(choices.between(1, steps.size()), steps.size()).clear();
            steps.addAll(rollout(Release.FIRST, canRoll));
        }
        return program.withActions(interleave(program, steps));
    }

    private List<Action> rollout(Release release, boolean canRoll) {
        boolean atOnce = !canRoll || choices.oneIn(3);
        return Stream.<Action>generate(() -> new Action.Deploy(release, atOnce, !choices.oneIn(3)))
                .limit(atOnce ? 1 : NODES)
                .toList();
    }

    /** Keeps the order of both lists. The first release gets at least one action. */
    private List<Action> interleave(Program program, List<Action> steps) {
        var actions = program.actions();
        var positions = steps.stream()
                .map(_ -> choices.between(1, actions.size()))
                .sorted()
                .toList();
        var all = new ArrayList<>(actions);
        for (int step = steps.size() - 1; step >= 0; step--) {
            var deploy = steps.get(step);
            all.addAll(
                    positions.get(step),
                    choices.oneIn(3) ? duringRetries(deploy, program.names().getFirst()) : List.of(deploy));
        }
        return List.copyOf(all);
    }

    /** Surrounds a step with effects that are failing during it, and with a repair by the new release. */
    private List<Action> duringRetries(Action deploy, String actor) {
        var body = List.<Command>of(new Command.Change(), new Command.Throw(choices.between(2, 5)));
        var effects = new ArrayList<Command>(List.of(new Command.Deliver(actor, body)));
        if (features.contains(Feature.FOLLOWERS)) {
            effects.add(new Command.Deliver(FollowerGenerator.FOLLOWER, Command.Terms.EVENT, body));
            effects.add(new Command.Call(Command.Style.EVENT, choices.between(2, 5), List.of()));
        }
        var actions = new ArrayList<>(List.of(
                new Action.Ask(choices.node(), actor, List.copyOf(effects)),
                new Action.Wait(choices.oneOf(List.of(0, 50, 50, 1_000))),
                deploy));
        if (features.contains(Feature.REPAIR)) {
            actions.add(new Action.Wait(choices.oneOf(List.of(0, 300, 3_000))));
            actions.add(new Action.Repair(
                    choices.node(), actor, choices.oneOf(List.of(Remedy.RETRY, Remedy.RESEND, Remedy.DROP))));
        }
        return actions;
    }
}

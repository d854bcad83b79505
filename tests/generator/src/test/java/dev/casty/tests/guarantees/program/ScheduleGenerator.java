package dev.casty.tests.guarantees.program;

import java.util.ArrayList;
import java.util.List;

/**
 * Starts the schedules at the beginning of a program. Few programs last for a minute, so it also repeats some of the
 * program's faults at the end, each around a scheduled time.
 */
final class ScheduleGenerator {
    private ScheduleGenerator() {}

    static Program addTo(Program program) {
        var choices = new Choices(program.seed(), Feature.SCHEDULES);
        var faults = program.actions().stream()
                .filter(Action.Inject.class::isInstance)
                .toList();
        var actions = new ArrayList<Action>(List.of(new Action.StartSchedules()));
        actions.addAll(program.actions());
        for (int left = choices.between(1, program.storage().isCluster() ? 2 : 4); left > 0; left--) {
            actions.add(new Action.AwaitMinute(choices.oneIn(3) ? choices.between(-3_000, 0) : choices.between(0, 30)));
            if (!faults.isEmpty()) {
                actions.add(choices.oneOf(faults));
            }
            actions.add(new Action.Wait(1));
        }
        return program.withActions(List.copyOf(actions));
    }
}

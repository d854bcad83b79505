package dev.casty.tests.guarantees.program;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Adds database transactions to a program. It has its own random numbers, so the rest of the program is unchanged. */
final class OutboxGenerator {
    /** Half of the transactions end at once. The others let later ones commit first. */
    private static final List<Integer> OPEN_MILLIS = List.of(0, 0, 0, 20, 1_000, 8_000);

    private final SplittableRandom random;
    private final List<String> receivers;
    private final CommandGenerator commands;

    /** An outbox message can refer only to keyed actors, which rules out the gateway. */
    OutboxGenerator(long seed, List<Feature> features, List<String> names) {
        random = new SplittableRandom(seed).split().split();
        var keyed = names.stream().filter(each -> each.endsWith(Program.KEYED)).toList();
        receivers = keyed.isEmpty() ? List.of("worker-0" + Program.KEYED) : keyed;
        commands = new CommandGenerator(
                random, features.stream().filter(each -> each != Feature.CALL).toList(), receivers);
    }

    Program addTo(Program program) {
        var actions = new ArrayList<>(program.actions());
        for (int left = random.nextInt(2, 7); left > 0; left--) {
            actions.add(random.nextInt(actions.size() + 1), transaction());
        }
        return program.withActions(List.copyOf(actions));
    }

    private Action transaction() {
        var messages = Stream.generate(
                        () -> new Command.Deliver(receivers.get(random.nextInt(receivers.size())), commands.delivery()))
                .limit(random.nextInt(1, 3))
                .toList();
        int millis = OPEN_MILLIS.get(random.nextInt(OPEN_MILLIS.size()));
        return new Action.Enqueue(random.nextInt(3), messages, millis, random.nextInt(6) != 0);
    }
}

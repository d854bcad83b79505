package dev.casty.tests.classes;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Predicate;

/** The random commands for one actor, with a restart of its system after each session. */
record Script(List<List<Command>> sessions) {
    private static final int SESSIONS = 5;
    private static final int MAX_COMMANDS_PER_PART = 12;
    private static final int ARGUMENTS = 12;

    /** A command whose argument is a multiple of this is followed by a refusal, if its part has one. */
    private static final int REFUSAL_INTERVAL = 4;

    static Script of(Program program, SplittableRandom random) {
        var parts = program.parts();
        boolean restartsAtRefusal = program.restartsAtRefusal();
        var sessions = new ArrayList<List<Command>>();
        for (int i = 0; i < SESSIONS; i++) {
            var commands = new ArrayList<>(parts.stream().map(Command::show).toList());
            if (i > 0) {
                commands.addAll(releases(parts, _ -> true));
            }
            if (i < SESSIONS - 1) {
                commands.addAll(changes(parts, restartsAtRefusal, random));
            }
            sessions.add(commands);
        }
        return new Script(sessions);
    }

    /** They don't end by showing the state, because reading a collection may be what makes Casty notice a change. */
    private static List<Command> changes(List<Part> parts, boolean restartsAtRefusal, SplittableRandom random) {
        var commands = new ArrayList<Command>();
        int count = random.nextInt(1, MAX_COMMANDS_PER_PART * parts.size());
        int failing = random.nextInt(3 * count + 1);
        for (int i = 0; i < count; i++) {
            var part = parts.get(random.nextInt(parts.size()));
            int operation = random.nextInt(part.operationCount());
            int n = random.nextInt(ARGUMENTS);
            commands.add(new Command(part, operation, n, i == failing));
            if (i == failing) {
                commands.addAll(releases(parts, _ -> true));
            } else if (n % REFUSAL_INTERVAL == 0 && !part.refusedChange.isEmpty()) {
                commands.add(Command.refuse(part, random.nextInt(ARGUMENTS)));
                commands.addAll(releases(parts, each -> restartsAtRefusal || each == part && !each.survivesRefusal));
            }
        }
        // The reply to one more command shows that the callbacks and messages before it have been handled.
        commands.addAll(releases(parts, each -> each.leavesWork));
        return commands;
    }

    private static List<Command> releases(List<Part> parts, Predicate<Part> filter) {
        return parts.stream()
                .filter(each -> !each.release.isEmpty() && filter.test(each))
                .map(Command::release)
                .toList();
    }
}

package dev.casty.tests.classes;

import dev.casty.ActorRef;
import dev.casty.ActorSpec;
import dev.casty.ActorStoppedException;
import dev.casty.ActorSystem;
import dev.casty.UnhandledMessageException;
import dev.casty.tests.classes.Verdict.Kind;
import dev.casty.tests.classes.Verdict.Violation;
import dev.casty.tests.patience.PatientSystem;
import java.lang.reflect.InvocationTargetException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.regex.Pattern;

/** Sends the same random commands to an actor and to a {@link PlainObject}, while restarting the actor's system. */
final class Comparison {
    private static final Pattern FIELD = Pattern.compile("\\b(items|other|archive|view|value|total|held)\\d+\\b");

    private final Program program;
    private final Class<?> type;
    private final SnapshotJournal journal;
    private final List<String> history = new ArrayList<>();
    private boolean hasRestarted;

    private Comparison(Program program, Class<?> type, SnapshotJournal journal) {
        this.program = program;
        this.type = type;
        this.journal = journal;
    }

    /** Runs one comparison that recovers mostly from changes, and one that recovers mostly from snapshots. */
    static Verdict run(Program program, ClassLoader loader) {
        try {
            var type = loader.loadClass(program.packageName() + "." + Program.ACTOR);
            var random = new SplittableRandom(program.blueprint().seed());
            int snapshots = 0;
            int changes = 0;
            for (int threshold : List.of(SnapshotJournal.RARELY, SnapshotJournal.OFTEN)) {
                var journal = new SnapshotJournal(threshold);
                var script = Script.of(program, random.split());
                var expected = PlainObject.run(type, script).iterator();
                var violation = new Comparison(program, type, journal).findViolation(script, expected);
                if (violation.isPresent()) {
                    return violation.get();
                }
                snapshots += journal.recoveredSnapshots.get();
                changes += journal.recoveredChanges.get();
            }
            return new Verdict.Equal(program, snapshots, changes);
        } catch (Exception e) {
            throw new IllegalStateException(
                    "the plain object failed: " + program.blueprint() + "\n" + program.listing(), e);
        }
    }

    private Optional<Violation> findViolation(Script script, Iterator<String> expected)
            throws ReflectiveOperationException {
        for (var session : script.sessions()) {
            try (var system =
                    PatientSystem.builder().journal(journal).workers(1).build()) {
                var ref = spawn(system);
                for (var command : session) {
                    var violation = compare(ref, command, expected.next());
                    if (violation.isPresent()) {
                        return violation;
                    }
                }
            }
            history.add("restart");
            hasRestarted = true;
        }
        return Optional.empty();
    }

    private ActorRef spawn(ActorSystem system) throws ReflectiveOperationException {
        var arguments = Reflection.constructorArguments(type);
        var spec = Reflection.methods(type.getClassLoader().loadClass(type.getName() + "Ref"))
                .filter(each -> each.getName().equals("spec") && each.getParameterCount() == arguments.length)
                .findFirst()
                .orElseThrow();
        return system.actor("subject", (ActorSpec<?>) spec.invoke(null, arguments));
    }

    private Optional<Violation> compare(ActorRef ref, Command command, String expected)
            throws ReflectiveOperationException {
        history.add(command.toString());
        var message = command.message(type);
        var ask = Reflection.methods(ref.getClass())
                .filter(each -> each.getName().equals("ask") && each.getParameterCount() == 1)
                .filter(each -> each.getParameterTypes()[0].isInstance(message))
                .findFirst();
        if (ask.isEmpty()) {
            return violation(Kind.ASK_FAILED, command, "the ref has no ask for " + message);
        }
        String actual;
        try {
            actual = Reflection.call(ask.get(), ref, message);
        } catch (InvocationTargetException e) {
            var causes = causes(e);
            if (e.getCause() instanceof UnhandledMessageException) {
                actual = PlainObject.UNHANDLED;
            } else if (command.isRolledBack() && causes.contains(Command.FAILURE)) {
                actual = Command.FAILURE;
                hasRestarted = true;
            } else {
                return failure(command, e.getCause() instanceof ActorStoppedException, causes);
            }
        }
        return actual.equals(expected)
                ? Optional.empty()
                : violation(
                        hasRestarted ? Kind.WRONG_AFTER_RESTART : Kind.WRONG_REPLY,
                        command,
                        "expected " + expected + "\n but was " + actual);
    }

    private Optional<Violation> failure(Command command, boolean hasStopped, String causes) {
        if (hasStopped) {
            var kind = hasRestarted ? Kind.NEVER_RECOVERS : Kind.NEVER_STARTS;
            return Optional.of(new Violation(program, kind, withHistory(causes)));
        }
        return violation(FIELD.matcher(causes).find() ? Kind.REFUSED : Kind.ASK_FAILED, command, causes);
    }

    private Optional<Violation> violation(Kind kind, Command command, String detail) {
        // A risky part can also break the others.
        var suspects = program.parts().stream()
                .filter(each -> each.equals(command.part()) || each.feature().isRisky())
                .toList();
        return Optional.of(new Violation(program, kind, suspects, withHistory(detail)));
    }

    private String withHistory(String detail) {
        return detail + "\nafter " + String.join(" ", history);
    }

    private static String causes(Throwable wrapper) {
        var causes = new ArrayList<String>();
        for (var each = wrapper.getCause(); each != null; each = each.getCause()) {
            causes.add(each.toString());
        }
        return String.join(", caused by ", causes);
    }
}

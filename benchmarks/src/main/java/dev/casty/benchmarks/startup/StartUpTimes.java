package dev.casty.benchmarks.startup;

import dev.casty.benchmarks.fork.Spread;
import java.util.Map;

/** Collects one program's startup times, and its overhead over the baseline programs of the same round. */
final class StartUpTimes {
    private final Spread answer = new Spread();
    private final Spread answerOverhead = new Spread();
    private final Spread end = new Spread();
    private final Spread endOverhead = new Spread();

    /** Records a start, given the starts of all programs in the same round. */
    void add(StartUp start, Map<Program, StartUp> round) {
        answer.add(start.answerMillis());
        end.add(start.endMillis());
        var line = round.get(Program.LINE);
        var empty = round.get(Program.EMPTY);
        if (line != null && empty != null) {
            answerOverhead.add(start.answerMillis() - line.answerMillis());
            endOverhead.add(start.endMillis() - empty.endMillis());
        }
    }

    /** Returns the times until the first character was printed. */
    Spread answer() {
        return answer;
    }

    /** Returns how much later than {@link Program#LINE} the first character was printed. */
    Spread answerOverhead() {
        return answerOverhead;
    }

    /** Returns the times until the JVM exited. */
    Spread end() {
        return end;
    }

    /** Returns how much later than {@link Program#EMPTY} the JVM exited. */
    Spread endOverhead() {
        return endOverhead;
    }
}

package dev.casty.benchmarks.startup;

import dev.casty.benchmarks.fork.Spread;
import java.util.Map;

/** Collects one program's startup times, and its overhead over the baseline programs of the same round. */
final class Times {
    private final Spread answer = new Spread();
    private final Spread answerOnTop = new Spread();
    private final Spread end = new Spread();
    private final Spread endOnTop = new Spread();

    /** Records a start, given the starts of all programs in the same round. */
    void add(StartUp start, Map<Program, StartUp> round) {
        answer.add(start.answerMillis());
        end.add(start.endMillis());
        var line = round.get(Program.LINE);
        var empty = round.get(Program.EMPTY);
        if (line != null && empty != null) {
            answerOnTop.add(start.answerMillis() - line.answerMillis());
            endOnTop.add(start.endMillis() - empty.endMillis());
        }
    }

    /** Returns the times until the first character was printed. */
    Spread answer() {
        return answer;
    }

    /** Returns how much later than {@link Program#LINE} the first character was printed. */
    Spread answerOnTop() {
        return answerOnTop;
    }

    /** Returns the times until the JVM exited. */
    Spread end() {
        return end;
    }

    /** Returns how much later than {@link Program#EMPTY} the JVM exited. */
    Spread endOnTop() {
        return endOnTop;
    }
}

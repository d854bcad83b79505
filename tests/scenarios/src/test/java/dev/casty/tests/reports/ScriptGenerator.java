package dev.casty.tests.reports;

import dev.casty.tests.workflows.Dice;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Chooses the steps of a run: a deployment, usually its rollback, and operations and traffic in between. */
final class ScriptGenerator {
    private static final List<String> KEYS = List.of("ada", "Ada", "user-a/b", "zoë", "o'neil 100%", "7", "x,y", "bob");

    private final Dice dice;
    private final Setup setup;
    private final ReleaseShape second;
    private final boolean hasExtremes;
    private final List<Step> steps = new ArrayList<>();

    private int release = 1;
    private int secrets;

    /** The release at the time of the last dump, or 0. */
    private int dumped;

    ScriptGenerator(Dice dice, Setup setup, ReleaseShape second) {
        this.dice = dice;
        this.setup = setup;
        this.second = second;
        hasExtremes = dice.oneIn(3);
    }

    List<Step> steps() {
        operate();
        deploy(2);
        if (!dice.oneIn(4)) {
            deploy(1);
        }
        check();
        // Whatever was excused after the rollback must be right again in the second release.
        if (release == 1) {
            deploy(2);
            check();
        }
        steps.add(new Step.Rebuild());
        check();
        steps.add(new Step.ReadStates());
        return List.copyOf(steps);
    }

    private void deploy(int next) {
        release = next;
        for (int node = 0; node < setup.nodes(); node++) {
            if (node > 0) {
                steps.add(traffic());
                check();
            }
            steps.add(new Step.Deploy(node, next));
        }
        if (dice.oneIn(2)) {
            check();
        }
        int before = release;
        operate();
        if (release != before && next == 2) {
            deploy(2);
        }
    }

    private void operate() {
        steps.add(traffic());
        for (int left = dice.between(0, 2); left > 0; left--) {
            steps.add(operation());
            steps.add(traffic());
            if (dice.oneIn(3)) {
                check();
            }
        }
    }

    private Step operation() {
        return switch (dice.between(1, 14)) {
            case 1, 2 -> new Step.Deploy(dice.between(0, setup.nodes() - 1), release);
            case 3, 4 -> new Step.Rebuild();
            case 5, 6 -> new Step.RemoveUnusedProjections();
            case 7 -> new Step.FailHandler(dice.between(0, 10));
            case 8 -> new Step.TerminateBackends();
            case 9 -> new Step.ReadStates();
            case 10 -> new Step.Move(traffic());
            default -> dumpOrRestore();
        };
    }

    private Step dumpOrRestore() {
        if (dumped == 0) {
            dumped = release;
            return new Step.Dump();
        }
        release = dice.oneIn(2) ? dumped : release;
        dumped = 0;
        return new Step.Restore(!dice.oneIn(3), release);
    }

    private void check() {
        steps.add(new Step.Check(dice.between(0, 9_999)));
    }

    /** Leaves some accounts idle, so that their rows depend on the backfill, and keeps others busy enough for snapshots. */
    private Step.Traffic traffic() {
        var keys = Stream.generate(() -> dice.oneOf(KEYS))
                .limit(dice.between(1, 7))
                .toList();
        return new Step.Traffic(Stream.generate(() -> request(dice.oneOf(keys)))
                .limit(dice.between(6, 24))
                .toList());
    }

    private Request request(String key) {
        int cents = 100 * dice.between(1, 50);
        return switch (dice.between(1, 24)) {
            case 1 -> new Request.Close(key);
            case 2 -> new Request.Forget(key, dice.oneIn(4));
            case 3, 4, 5 -> new Request.Verify(key);
            case 6, 7 -> second.hasTills() ? new Request.Sell(key, cents) : pay(key, cents);
            case 8 -> second.has(Change.ADDS_EVENT_CLASS) ? new Request.Refund(key, cents) : pay(key, cents);
            case 9, 10, 11, 12, 13, 14, 15, 16 -> assign(key, dice.oneOf(second.fields()));
            default -> pay(key, cents);
        };
    }

    private Request pay(String key, int cents) {
        return new Request.Pay(key, cents, dice.between(1, 9), "secret" + ++secrets + "z");
    }

    private Request assign(String key, Field field) {
        var type = field.type();
        if (hasExtremes && !type.extremes().isEmpty() && dice.oneIn(4)) {
            return new Request.Assign(key, field, dice.oneOf(type.extremes()));
        }
        return new Request.Assign(key, field, dice.oneIn(8) ? type.initialValue() : dice.oneOf(type.samples()));
    }
}

package dev.casty.tests.workflows;

import dev.casty.tests.workflows.SagaShape.Change;
import dev.casty.tests.workflows.StepShape.Trait;
import dev.casty.tests.workflows.StepShape.Work;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Derives a saga class from a seed. The class follows the guide: its steps can be undone up to a point of no return,
 * which it declares.
 */
final class ShapeGenerator {
    private static final List<Work> EFFECTS = List.of(
            Work.CALL,
            Work.CALL,
            Work.FAN_OUT,
            Work.CHAIN,
            Work.DELIVERY,
            Work.EXTERNAL,
            Work.EXTERNAL,
            Work.GATEWAY,
            Work.MIXED);

    private final Dice dice;
    private final List<StepShape> steps = new ArrayList<>();

    private ShapeGenerator(long seed) {
        dice = new Dice(seed);
    }

    static SagaShape generate(long seed) {
        return new ShapeGenerator(seed).shape(seed);
    }

    private SagaShape shape(long seed) {
        if (dice.oneIn(8)) {
            steps.add(waitingStep());
        }
        for (int i = 0, count = dice.between(2, 4); i < count; i++) {
            steps.add(i > 0 && dice.oneIn(3) ? waitingStep() : undoableStep());
        }
        var change = change();
        if (!dice.oneIn(4)) {
            addPointOfNoReturn();
        }
        return new SagaShape(seed, List.copyOf(steps), change, dice.oneIn(3), dice.oneIn(3), dice.oneIn(2), false);
    }

    /** Changes a step before the point of no return. */
    private Change change() {
        int step = dice.between(0, steps.size() - 1);
        var kind = dice.oneOf(List.of(Change.Kind.values()));
        if (kind == Change.Kind.MOVE && !steps.get(step).has(Trait.UNDOABLE)) {
            kind = Change.Kind.RETIRE;
        } else if (kind == Change.Kind.ADD && steps.get(step).work() == Work.AWAIT) {
            kind = Change.Kind.RENAME;
        }
        var positions = IntStream.rangeClosed(0, steps.size())
                .filter(each -> each != step && each != step + 1)
                .boxed()
                .toList();
        return new Change(kind, step, dice.oneOf(positions));
    }

    private void addPointOfNoReturn() {
        boolean isPast = false;
        for (int i = 0, count = dice.between(1, 3); i < count; i++) {
            if (i > 0 && dice.oneIn(2)) {
                steps.add(dice.oneIn(2) ? waitingStep() : undoableStep());
                continue;
            }
            var step = effectStep(dice.oneOf(EFFECTS), EnumSet.noneOf(Trait.class));
            if (step.work() == Work.EXTERNAL && !step.has(Trait.REFUSES_BY_CONTEXT) && dice.oneIn(2)) {
                step = step.with(Trait.STATIC_SERVICE);
            }
            if (isPast && step.legs().size() == 1 && dice.oneIn(3)) {
                step = step.with(Trait.OPTIONAL);
            } else if (!isPast) {
                step = step.with(Trait.DECLARED_POINT);
            }
            isPast |= !step.has(Trait.CONDITIONAL);
            steps.add(step);
        }
    }

    private StepShape waitingStep() {
        var traits = EnumSet.noneOf(Trait.class);
        sometimes(4, Trait.CONDITIONAL, traits);
        if (dice.oneIn(4)) {
            return new StepShape(steps.size(), Work.SLEEP, traits);
        }
        if (!dice.oneIn(3)) {
            traits.add(Trait.TIMEOUT);
            sometimes(3, Trait.OPTIONAL, traits);
        }
        return new StepShape(steps.size(), Work.AWAIT, traits);
    }

    private StepShape undoableStep() {
        var traits = EnumSet.of(Trait.UNDOABLE);
        sometimes(5, Trait.OPTIONAL, traits);
        var work = dice.oneOf(EFFECTS);
        if (work != Work.EXTERNAL && work != Work.GATEWAY) {
            sometimes(3, Trait.UNDONE_BY_DELIVERY, traits);
        }
        if (work == Work.EXTERNAL || work == Work.MIXED) {
            sometimes(6, Trait.UNDONE_WITH_OWN_ID, traits);
        }
        return effectStep(work, traits);
    }

    private StepShape effectStep(Work work, Set<Trait> traits) {
        sometimes(5, Trait.CONDITIONAL, traits);
        sometimes(2, Trait.TIMEOUT, traits);
        sometimes(6, Trait.LIMITED, traits);
        if (!work.books()) {
            sometimes(8, Trait.OPAQUE, traits);
        }
        if (work.callsAccounts() || work == Work.GATEWAY) {
            sometimes(3, Trait.DEADLINE, traits);
        } else if (work.books()) {
            // ctx.refuse would commit the delivery of a mixed step.
            sometimes(
                    2,
                    work == Work.MIXED || dice.oneIn(2) ? Trait.ABORTS_ON_REFUSAL : Trait.REFUSES_BY_CONTEXT,
                    traits);
        }
        return new StepShape(steps.size(), work, traits);
    }

    private void sometimes(int calls, Trait trait, Set<Trait> traits) {
        if (dice.oneIn(calls)) {
            traits.add(trait);
        }
    }
}

package dev.casty.runtime.durable.effects.saga;

import dev.casty.runtime.durable.effects.saga.SagaMachine.Next;
import dev.casty.runtime.durable.effects.saga.SagaState.Stage;
import dev.casty.runtime.durable.effects.verdict.Verdict;
import dev.casty.saga.Resolve;
import dev.casty.saga.SagaStatus;
import dev.casty.saga.SagaStatus.Phase;
import dev.casty.spi.SagaProgress;
import dev.casty.spi.SagaStep;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Visits every state that one saga can reach, beside a model of what its steps have really done. Every state passes
 * through the ledger, as it would in a restart.
 */
final class Explorer {
    private static final SagaProgress STARTED = new SagaProgress(
            new SagaStatus(Phase.RUNNING, "", List.of(), "", Instant.EPOCH),
            null,
            Map.of(),
            new SagaProgress.Origin(0, 0, Map.of()));

    /** A kind of step. Its effect has one part for each call, or a single external one. */
    enum Shape {
        CALL(1, true),
        FAN_OUT(2, true),
        EXTERNAL(0, true),
        OPTIONAL_FAN_OUT(2, true),
        OPTIONAL_EXTERNAL(0, true),
        FINAL_CALL(1, false),
        FINAL_FAN_OUT(2, false),
        FINAL_EXTERNAL(0, false),
        AWAIT(0, false);

        final int calls;
        final boolean hasUndo;

        Shape(int calls, boolean hasUndo) {
            this.calls = calls;
            this.hasUndo = hasUndo;
        }

        int parts() {
            return this == AWAIT ? 0 : Math.max(calls, 1);
        }

        boolean is(String prefix) {
            return name().startsWith(prefix);
        }

        SagaStep toStep(String name) {
            SagaStep.Action nothing = (id, message) -> {};
            var step = this == AWAIT ? SagaStep.await(name, nothing) : SagaStep.step(name, name, nothing);
            step = hasUndo ? step.undo("-" + name, nothing) : step;
            step = is("OPTIONAL") ? step.optional() : is("FINAL") ? step.pointOfNoReturn() : step;
            return calls > 0 ? step.withActors() : step;
        }
    }

    /**
     * A state of the saga and of the world.
     *
     * @param parts how many parts of each step are in effect; -1 if its condition was false
     * @param refused the calls that a retry would repeat
     * @param mayBlock whether an irreversible step has been tried, or an undo has been refused
     */
    private record Node(SagaState state, List<Integer> parts, int open, int refused, boolean mayBlock) {}

    private final List<Shape> shapes;
    private final SagaPlan plan;
    private final Set<Node> seen = new HashSet<>();
    private final ArrayDeque<Node> queue = new ArrayDeque<>();

    Explorer(List<Shape> shapes) {
        this.shapes = shapes;
        plan = new SagaPlan(
                "saga",
                IntStream.range(0, shapes.size())
                        .mapToObj(at -> shapes.get(at).toStep("" + at))
                        .toList(),
                passed -> false);
    }

    /** Returns the stages that the saga has reached. */
    Set<Stage> explore() {
        var none = shapes.stream().map(_ -> 0).toList();
        follow(new Node(SagaState.NEW, none, 0, 0, false), SagaMachine::start);
        var stages = EnumSet.noneOf(Stage.class);
        for (var node = queue.poll(); node != null; node = queue.poll()) {
            stages.add(node.state().stage());
            check(node);
            expand(node);
        }
        return stages;
    }

    private void check(Node node) {
        var state = node.state();
        require(state.stage() != Stage.BLOCKED || node.mayBlock(), "is blocked without a need", node);
        for (int at = 0; at < shapes.size() && state.stage() == Stage.ENDED; at++) {
            int parts = node.parts().get(at);
            var shape = shapes.get(at);
            boolean isAll = parts == shape.parts() || parts < 0 || parts == 0 && shape.is("OPTIONAL");
            require(state.phase() == Phase.COMPLETED ? isAll : parts <= 0, "has ended half done", node);
        }
    }

    private void require(boolean holds, String problem, Node node) {
        if (!holds) {
            throw new AssertionError(shapes + " " + problem + ": " + node);
        }
    }

    private void expand(Node node) {
        var machine = new SagaMachine(plan, node.state());
        if (machine.whyNotCancelable(true).isEmpty()) {
            follow(node, each -> each.cancel("", false));
            follow(node, each -> each.cancel("", true));
        }
        follow(node, SagaMachine::timedOut);
        switch (node.state().stage()) {
            case DECIDING -> decide(node);
            case ATTEMPTING -> attempt(node, machine.beforeAttempt());
            case CALLING -> answer(node);
            case WAITING -> List.of("", "refused").forEach(failure -> follow(node, each -> each.received(failure)));
            case BLOCKED -> {
                if (machine.whyNotResolvable(Resolve.retry(node.state().step()), node.refused() > 0)
                        .isEmpty()) {
                    follow(new Node(node.state(), node.parts(), node.refused(), 0, true), SagaMachine::retry);
                }
            }
            case ENDED -> {}
        }
    }

    private void decide(Node node) {
        follow(node, each -> each.decided(true));
        if (!node.state().step().isEmpty() && shapeOf(node).is("OPTIONAL")) {
            follow(withParts(node, -1), each -> each.decided(false));
        }
    }

    private void attempt(Node before, SagaState durable) {
        var shape = shapeOf(before);
        var node = new Node(before.state(), before.parts(), 0, 0, before.mayBlock() || shape == Shape.FINAL_EXTERNAL);
        boolean isUndo = node.state().work().isUndo();
        if (shape.calls > 0) {
            require(!isUndo || partsOf(node) > 0, "undoes what hasn't happened", node);
            int calls = isUndo ? partsOf(node) : shape.calls;
            follow(new Node(node.state(), node.parts(), calls, 0, node.mayBlock()), each -> end(each, calls, ""));
        } else {
            var done = withParts(node, isUndo ? 0 : 1);
            follow(done, each -> end(each, 0, ""));
            for (var outcome : List.of(node, done)) {
                follow(new Node(durable, outcome.parts(), 0, 0, node.mayBlock()), crashed -> Next.NOTHING);
                follow(outcome, failed -> {
                    failed.attemptFailed();
                    return Next.NOTHING;
                });
            }
        }
        if (!isUndo) {
            follow(node, each -> end(each, 0, "refused"));
        }
    }

    private static Next end(SagaMachine machine, int calls, String failure) {
        machine.attemptEnded(calls, failure, false);
        return calls == 0 ? machine.callsEnded() : Next.NOTHING;
    }

    private void answer(Node node) {
        var work = node.state().work();
        for (var outcome : List.of(Verdict.DONE, Verdict.NOTHING)) {
            boolean isDone = outcome == Verdict.DONE;
            var next = new Node(
                    node.state(),
                    withParts(node, partsOf(node) + (!isDone ? 0 : work.isUndo() ? -1 : 1))
                            .parts(),
                    node.open() - 1,
                    node.refused() + (isDone ? 0 : 1),
                    node.mayBlock() || (isDone ? !shapeOf(node).hasUndo : work.isUndo()));
            follow(next, each -> {
                each.answered(outcome, isDone ? "" : "refused", 0);
                return next.open() == 0 ? each.callsEnded() : Next.NOTHING;
            });
        }
    }

    private void follow(Node node, Function<SagaMachine, Next> event) {
        var machine = new SagaMachine(plan, node.state());
        event.apply(machine);
        var state = machine.state();
        var progress = SagaLedger.progressOf(state, STARTED, Instant.EPOCH);
        require(state.equals(SagaLedger.read(progress, SagaLedger.write(state, progress), plan)), "isn't stored", node);
        boolean keepsCalls = state.stage() == Stage.CALLING || state.stage() == Stage.BLOCKED;
        var next = new Node(state, node.parts(), node.open(), keepsCalls ? node.refused() : 0, node.mayBlock());
        if (seen.add(next)) {
            queue.add(next);
        }
    }

    private Shape shapeOf(Node node) {
        return shapes.get(plan.indexOf(node.state().step()));
    }

    private int partsOf(Node node) {
        return node.parts().get(plan.indexOf(node.state().step()));
    }

    private Node withParts(Node node, int parts) {
        var all = new ArrayList<>(node.parts());
        all.set(plan.indexOf(node.state().step()), parts);
        return new Node(node.state(), all, node.open(), node.refused(), node.mayBlock());
    }
}

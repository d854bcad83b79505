package dev.casty.runtime.durable.effects.saga;

import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.runtime.durable.effects.saga.SagaState.Completed;
import dev.casty.runtime.durable.effects.saga.SagaState.Effect;
import dev.casty.runtime.durable.effects.saga.SagaState.Replacements;
import dev.casty.runtime.durable.effects.saga.SagaState.Stage;
import dev.casty.runtime.durable.effects.saga.SagaState.Work;
import dev.casty.saga.SagaStatus;
import dev.casty.saga.SagaStatus.Phase;
import dev.casty.spi.SagaProgress;
import dev.casty.spi.SagaStep;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Converts a {@link SagaState} to and from its stored form: the {@link SagaProgress}, which has its position, and a ledger
 * with the rest. A stored ledger may be missing, or belong to an earlier position, so the progress takes precedence.
 */
final class SagaLedger {
    private static final String ERASED = "erased";

    /** The positions of the texts among a ledger's values. */
    private static final int FIRST_TEXT = 7;

    private static final int TEXTS = 3;

    private SagaLedger() {}

    /** Returns the progress without the texts of failures, which may quote personal data. */
    static SagaProgress erased(SagaProgress progress) {
        var status = progress.status();
        var reason = status.needsOperator() ? SagaStatus.NEEDS_OPERATOR + ERASED : erased(status.reason());
        var calls = progress.calls();
        return progress.with(new SagaStatus(status.phase(), status.step(), status.completed(), reason, status.since()))
                .withCalls(calls == null ? null : new SagaProgress.Calls(calls.hasEffect(), erased(calls.failure())));
    }

    /** Like {@link #erased(SagaProgress)}, for a ledger. */
    static byte[] erased(byte[] ledger) {
        var in = new Unpacker(Unpooled.wrappedBuffer(ledger));
        for (int value = 0; value < FIRST_TEXT; value++) {
            in.skip();
        }
        var out = new Packer(Unpooled.buffer().writeBytes(ledger, 0, in.offset()));
        for (int text = 0; text < TEXTS; text++) {
            out.packString(erased(in.unpackString()));
        }
        return ByteBufUtil.getBytes(out.buffer().writeBytes(ledger, in.offset(), ledger.length - in.offset()));
    }

    /** An empty text means that nothing has failed. */
    private static String erased(String text) {
        return text.isEmpty() ? "" : ERASED;
    }

    /** Returns the progress for a state whose step has begun at the given time. */
    static SagaProgress progressOf(SagaState state, SagaProgress before, Instant since) {
        var work = state.work();
        var reason = state.stage() == Stage.BLOCKED
                ? SagaStatus.NEEDS_OPERATOR + (work.calls() > 0 && work.isUndo() ? "undoing " : "") + state.step() + " "
                        + work.failure()
                : state.reason();
        var completed = state.completed().stream().map(Completed::step).toList();
        return before.with(new SagaStatus(state.phase(), state.step(), completed, reason, since))
                .withCalls(
                        state.stage() == Stage.CALLING
                                ? new SagaProgress.Calls(work.effect() == Effect.COMMITTED, work.failure())
                                : null);
    }

    @SuppressWarnings("EnumOrdinal") // part of the format
    static byte[] write(SagaState state, SagaProgress progress) {
        var out = new Packer(Unpooled.buffer());
        var work = state.work();
        out.packInt(positionOf(progress));
        out.packInt(state.stage().ordinal());
        out.packBoolean(work.isUndo());
        out.packInt(work.effect().ordinal());
        out.packBoolean(work.hasFailedAttempt());
        out.packInt(work.calls());
        out.packBoolean(work.hasUnknownCall());
        out.packString(work.failure());
        out.packString(work.givenUp());
        out.packString(state.stage() == Stage.BLOCKED ? state.reason() : "");
        out.packArrayHeader(state.completed().size());
        for (var each : state.completed()) {
            out.packString(each.step());
            out.packInt(each.effect().ordinal());
            out.packBoolean(each.owesUndo());
        }
        out.packString(state.point());
        writeNames(state.replacements().settled(), out);
        writeNames(state.replacements().promised(), out);
        if (state.heldAfter() != null) {
            out.packString(state.heldAfter());
        }
        return ByteBufUtil.getBytes(out.buffer());
    }

    /** Identifies the position for which a ledger was written. These hash codes are specified, so they never change. */
    private static int positionOf(SagaProgress progress) {
        var status = progress.status();
        return List.of(status.phase().name(), status.step(), status.since().toEpochMilli(), progress.calls() != null)
                .hashCode();
    }

    private static void writeNames(Collection<String> names, Packer out) {
        out.packArrayHeader(names.size());
        names.forEach(out::packString);
    }

    private static Set<String> readNames(Unpacker in) {
        var names = new TreeSet<String>();
        for (int left = in.unpackArrayHeader(); left > 0; left--) {
            names.add(in.unpackString());
        }
        return names;
    }

    /** Returns the state of a saga. Whatever the ledger lacks is derived from the running release. */
    static SagaState read(SagaProgress progress, byte @Nullable [] ledger, SagaPlan plan) {
        var status = progress.status();
        var in = ledger == null ? null : new Unpacker(Unpooled.wrappedBuffer(ledger));
        boolean isCurrent = in != null && in.unpackInt() == positionOf(progress);
        var stored = in == null || ledger == null ? SagaState.NEW : read(in, ledger.length);
        var completed = status.completed().stream()
                .map(name -> completed(name, stored, plan))
                .toList();
        var stage = isCurrent ? stored.stage() : stageOf(progress, plan);
        return new SagaState(
                status.phase(),
                status.step(),
                stage,
                withResults(isCurrent ? stored.work() : workOf(progress, stage), progress.calls()),
                stage == Stage.BLOCKED ? stored.reason() : status.reason(),
                completed,
                stored.isPastPoint() ? stored.point() : pointOf(completed, plan),
                stored.replacements(),
                isCurrent ? stored.heldAfter() : null);
    }

    @SuppressWarnings("EnumOrdinal") // part of the format
    private static SagaState read(Unpacker in, int length) {
        var stage = Stage.values()[in.unpackInt()];
        var work = new Work(
                in.unpackBoolean(),
                Effect.values()[in.unpackInt()],
                in.unpackBoolean(),
                in.unpackInt(),
                in.unpackBoolean(),
                in.unpackString(),
                in.unpackString());
        var reason = in.unpackString();
        var completed = new ArrayList<Completed>();
        for (int left = in.unpackArrayHeader(); left > 0; left--) {
            completed.add(new Completed(in.unpackString(), Effect.values()[in.unpackInt()], in.unpackBoolean()));
        }
        var point = in.unpackString();
        var replacements = new Replacements(readNames(in), readNames(in));
        var heldAfter = in.offset() < length ? in.unpackString() : null;
        return new SagaState(Phase.RUNNING, "", stage, work, reason, completed, point, replacements, heldAfter);
    }

    private static Completed completed(String name, SagaState stored, SagaPlan plan) {
        return stored.completed().stream()
                .filter(each -> each.step().equals(name))
                .findFirst()
                .orElseGet(() -> new Completed(
                        name,
                        Effect.COMMITTED,
                        plan.hasUndo(name) || plan.find(name).isEmpty()));
    }

    private static Stage stageOf(SagaProgress progress, SagaPlan plan) {
        var status = progress.status();
        if (status.hasEnded()) {
            return Stage.ENDED;
        } else if (progress.calls() != null) {
            return Stage.CALLING;
        }
        return status.phase() == Phase.UNDOING || plan.step(status.step()).kind() == SagaStep.Kind.STEP
                ? Stage.ATTEMPTING
                : Stage.WAITING;
    }

    private static Work workOf(SagaProgress progress, Stage stage) {
        var status = progress.status();
        boolean mayHaveBegun = stage == Stage.ATTEMPTING && status.phase() == Phase.RUNNING;
        var work = status.phase() == Phase.UNDOING
                ? Work.of(true, Effect.COMMITTED)
                : Work.of(false, mayHaveBegun ? Effect.UNCERTAIN : Effect.NONE);
        return work.withCalls(stage == Stage.CALLING ? Work.SEVERAL : 0, false);
    }

    private static Work withResults(Work work, SagaProgress.@Nullable Calls calls) {
        if (calls == null) {
            return work;
        }
        boolean hasUnrecordedFailure =
                work.failure().isEmpty() && !calls.failure().isEmpty();
        return (calls.hasEffect() ? work.with(Effect.COMMITTED) : work)
                .withCalls(0, hasUnrecordedFailure)
                .failed(calls.failure());
    }

    /** A declaration applies to the sagas that are already past it. */
    private static String pointOf(List<Completed> completed, SagaPlan plan) {
        return completed.stream()
                .map(Completed::step)
                .filter(each ->
                        plan.find(each).filter(SagaStep::isPointOfNoReturn).isPresent())
                .findFirst()
                .orElse("");
    }
}

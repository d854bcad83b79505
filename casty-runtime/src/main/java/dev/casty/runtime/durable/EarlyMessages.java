package dev.casty.runtime.durable;

import dev.casty.AskException;
import dev.casty.runtime.actor.origin.RepeatableTurn;
import dev.casty.runtime.actor.send.ReadOnlyRule;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.actor.turn.Ending;
import dev.casty.runtime.actor.turn.Input;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Applies the {@link ReadOnlyRule} to the running turn, both as the sender of messages that leave before its commit, and as the
 * receiver of such a message. Confined to the actor's thread.
 */
public record EarlyMessages(Turn turn) {
    // ---- as the sender

    /** Whether a blocking ask has sent any of the running handler's messages. */
    public boolean haveLeft() {
        return turn.collected().hasReleasedEarly;
    }

    /** Whether the running handler has caused a change in this process that its rollback wouldn't undo. */
    public boolean haveLeftChange() {
        var attempt = turn.collected().repeatable;
        return attempt != null && attempt.hasLeftChange();
    }

    public RepeatableTurn repeatable() {
        var intents = turn.intents();
        if (intents.repeatable == null) {
            intents.repeatable = ReadOnlyRule.attemptOf(turn.actor());
        }
        return intents.repeatable;
    }

    public OnceAsks onceAsks() {
        var intents = turn.intents();
        if (intents.onceAsks == null) {
            intents.onceAsks = new OnceAsks(turn, OnceAsks.scopeOf(turn.actor().input()));
        }
        return intents.onceAsks;
    }

    /** See {@link ReadOnlyRule#awaitReads}. */
    public @Nullable AskException awaitReads(boolean succeeds) {
        var attempt = turn.collected().repeatable;
        return attempt == null ? null : ReadOnlyRule.awaitReads(turn.actor(), attempt, succeeds);
    }

    // ---- as the receiver

    /** Makes the changes of a marked message distinguishable from earlier bookkeeping. */
    void prepareIfMarked() {
        if (turn.actor().receivedMark() != null && turn.persistence().hasChangedParts()) {
            turn.commitCallbacks();
        }
    }

    /** Returns the exception for a change by a read-only message or its callback, or null if the turn may be committed. */
    public @Nullable AskException rejectedChange() {
        var actor = turn.actor();
        var mark = ReadOnlyRule.restrictionOf(actor);
        if (mark == null || !turn.hasChanges()) {
            return null;
        }
        var field = turn.persistence().changedField();
        var what = field != null
                ? field
                : turn.isDeleting() || turn.collected().erasure != null
                        ? "the state"
                        : turn.persistence().changedPart();
        var advice = field == null ? "" : "If that field is only a cache or a statistic, declare it transient";
        var message = Descriptions.name(Objects.requireNonNull(actor.current(), "message"));
        var rejection = ReadOnlyRule.changed(actor, mark, what + " of " + actor.path() + " with " + message, advice);
        turn.intents().failure = rejection;
        return rejection;
    }

    // ---- as either

    /** Returns the handler's ending, or a failure if it has broken the rule. */
    Ending checked(Input input, Ending ending) {
        boolean hasReturned = ending instanceof Ending.Returned;
        var failure = input.way().isRetried() ? awaitReads(hasReturned) : hasReturned ? rejectedChange() : null;
        if (input.way().isRetried()
                && turn.actor().actorType().durable()
                && OnceAsks.areStored(turn.persistence(), input)) {
            onceAsks().attemptEnded(hasReturned && failure == null && !(ending instanceof Ending.Stashed));
        }
        return failure == null ? ending : new Ending.Failed(failure);
    }
}

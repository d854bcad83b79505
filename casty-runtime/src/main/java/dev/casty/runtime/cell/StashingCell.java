package dev.casty.runtime.cell;

import dev.casty.ActorSpec;
import dev.casty.runtime.ask.Ask;
import dev.casty.runtime.effects.EffectMessage;
import dev.casty.runtime.host.Wording;
import dev.casty.runtime.mailbox.Envelope;
import dev.casty.runtime.mailbox.Node;
import dev.casty.runtime.telemetry.ObservedMessage;
import org.jspecify.annotations.Nullable;

/** The layer of a cell that knows the message at hand, and puts it aside if its handler wants that. */
abstract class StashingCell extends BehavingCell {
    /**
     * The queue's, and the last of all fields, far from the tail. Without an initializer, which would undo what the queue's
     * constructor has done.
     */
    private @Nullable Node head;
    /** What is known of the message at hand: the marks below. Zero for most, and then not written. */
    private byte marks;

    /** A hook is running: whatever lies in the queue's head is not at hand. */
    static final int IN_HOOK = 1;
    /** It was answered. */
    static final int ANSWERED = 1 << 1;
    /** It was put aside. */
    static final int STASHED = 1 << 2;
    /** It came from a timer of this instance, and is not for the next one. */
    static final int FROM_TIMER = 1 << 3;
    /** It is a delivery, a reply or a reminder of a durable actor: the element is an {@link EffectMessage}. */
    static final int EFFECT = 1 << 4;

    /** The actor stops when its handler has ended. */
    static final int STOPS = 1 << 5;

    StashingCell(Environment environment, @Nullable Cell parent, @Nullable String name, ActorSpec<?> spec) {
        super(environment, parent, name, spec);
    }

    @Override
    protected final @Nullable Node head() {
        return head;
    }

    @Override
    protected final void head(@Nullable Node head) {
        this.head = head;
    }

    // ---- the message at hand

    @Override
    final void enterHook() {
        marks = IN_HOOK;
    }

    @Override
    final void leaveHook() {
        marks = 0;
    }

    final boolean isMarked(int mark) {
        return (marks & mark) != 0;
    }

    final void mark(int mark) {
        marks |= (byte) mark;
    }

    /** The marks of the message at hand, which has been handled. */
    final int takeMarks() {
        int taken = marks;
        if (taken != 0) {
            marks = 0;
        }
        return taken;
    }

    /** For what makes sense only with a message. */
    final Object currentMessage(String what) {
        checkOwnThread(what);
        var element = isMarked(IN_HOOK) ? null : element();
        if (element == null) {
            throw new IllegalStateException(path() + ": there is no message to which " + what
                    + " could refer; it works in an @On method, not in a hook or a continuation");
        }
        return element instanceof Envelope envelope ? envelope.message() : element;
    }

    /** Who asked the message at hand, if anybody did. */
    final @Nullable Ask asker() {
        return !isMarked(IN_HOOK) && element() instanceof Ask ask ? ask : null;
    }

    // ---- putting it aside

    @Override
    public void stash() {
        var message = currentMessage("stash");
        if (isMarked(STASHED)) {
            throw new IllegalStateException(path() + " has stashed " + Wording.name(message) + " already");
        }
        var aside = aside();
        if (aside.isFull()) {
            throw new IllegalStateException(path() + " can't stash " + Wording.name(message) + ": "
                    + plan().stashCapacity() + " messages are stashed, which is its spec's stashCapacity");
        }
        aside.add(
                element() instanceof EffectMessage effect ? effect.stash() : toStash(message, asker(), marks),
                extras().wasStashed);
        mark(STASHED);
    }

    private Object toStash(Object message, @Nullable Ask asker, int marks) {
        if (asker != null) {
            asker.markStashed();
            return asker;
        }
        var content = element() instanceof ObservedMessage observed ? observed : message;
        return (marks & FROM_TIMER) == 0 ? content : new StashedTimerMessage(content);
    }

    /** Forgets that it was put aside: its handler has failed. */
    final void takeFromStash(Object message, @Nullable Ask asker, int marks) {
        aside().remove(toStash(message, asker, marks));
    }

    /** Lets the actor handle something before what waits in its mailbox. */
    final void bringBack(Object element) {
        aside().bringBack(element);
    }

    @Override
    public void unstashAll() {
        checkOwnThread("unstashAll");
        var stash = stashIfAny();
        if (stash != null) {
            stash.bringBack();
        }
    }

    @Override
    public void unstash() {
        checkOwnThread("unstash");
        var stash = stashIfAny();
        if (stash != null) {
            stash.bringBackOne();
        }
    }

    private @Nullable Stash stashIfAny() {
        var all = extrasIfAny();
        return all == null ? null : all.stash;
    }

    private Stash aside() {
        var stash = stashIfAny();
        if (stash == null) {
            stash = new Stash(plan().stashCapacity());
            extras().stash = stash;
        }
        return stash;
    }

    @Override
    boolean hasUnstashed() {
        var stash = stashIfAny();
        return stash != null && stash.hasBack();
    }

    @Override
    @Nullable
    Object pollUnstashed() {
        var stash = stashIfAny();
        return stash == null ? null : stash.pollBack();
    }

    @Override
    void reset() {
        super.reset();
        var stash = stashIfAny();
        if (stash != null) {
            stash.dropInstanceMessages();
            stash.bringBack();
        }
    }
}

package dev.casty.testkit;

import dev.casty.ActorRef;
import dev.casty.ReplyTo;
import dev.casty.spi.GeneratedRef;
import dev.casty.spi.MessageSet;
import dev.casty.spi.Outcome;
import dev.casty.testkit.lookup.MessageNames;
import dev.casty.testkit.scheduler.SimulationScheduler;
import dev.casty.testkit.stub.StubActor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A test double for an actor, with the real actor's ref type and a stubbed reply for each message type.
 *
 * <pre>{@code
 * var bank = sim.fake("bank", BankRef.class).answer(Bank.Charge.class, charge -> new Bank.Receipt(charge.id()));
 * }</pre>
 *
 * <p>Other actors reach the fake by its name or through {@link #ref()}. The fake records every message that it
 * receives, for the assertions that it inherits from {@link Inbox}. It represents an external system, so its stubs and
 * recorded messages survive a crash or restart of the simulated system.
 *
 * <p>If several stubs match a message, the most recent one applies. An ask without a matching stub fails, unless its
 * message has no reply type.
 *
 * @param <R> the ref class of the actor that the fake replaces
 * @since 0.1.0
 */
public final class Fake<R extends ActorRef> extends Inbox<Object> {
    private final StubActor<R> stub;
    /** Newest first. */
    private final List<Rule<?>> rules = new ArrayList<>();

    private Duration least = Duration.ZERO;
    private Duration most = Duration.ZERO;

    /** The stub for one message type. If the answer is null, the fake never replies. */
    private record Rule<M>(Class<M> type, @Nullable Answer<? super M> answer) {}

    Fake(SimulationScheduler scheduler, StubActor<R> stub) {
        super(scheduler);
        this.stub = stub;
        stub.setHandler(this::handle);
    }

    /** Returns the fake's ref in the current system. Call it again after a crash or restart, which replaces it. */
    public R ref() {
        return stub.ref();
    }

    /**
     * Stubs the reply to messages of the given type. If {@code answer} throws an exception, the ask fails as described
     * for {@link Answer}. If it throws an {@link AssertionError} or returns a reply of the wrong type, the test fails.
     *
     * @param type a message class, or a common supertype of several
     * @param answer computes the reply
     * @return this fake
     */
    public <M> Fake<R> answer(Class<M> type, Answer<? super M> answer) {
        return add(new Rule<>(type, Objects.requireNonNull(answer, "answer")));
    }

    /**
     * Stops replying to messages of the given type, so that asks time out. The messages are still recorded.
     *
     * @return this fake
     */
    public Fake<R> ignore(Class<?> type) {
        return add(new Rule<>(type, null));
    }

    private Fake<R> add(Rule<?> rule) {
        Objects.requireNonNull(rule.type(), "type");
        rules.addFirst(rule);
        return this;
    }

    /**
     * Delays each message by a virtual time between {@code least} and {@code most}, chosen by the seed. The fake
     * records the message and computes its reply at the end of the delay. By default there is no delay.
     *
     * @return this fake
     * @throws IllegalArgumentException if {@code least} is negative or greater than {@code most}
     */
    public Fake<R> delay(Duration least, Duration most) {
        if (least.isNegative() || least.compareTo(most) > 0) {
            throw new IllegalArgumentException(
                    "least must be between zero and most, but least was " + least + " and most was " + most);
        }
        this.least = least;
        this.most = most;
        return this;
    }

    private @Nullable Object handle(Object message, Supplier<ReplyTo<Object>> asked) throws Throwable {
        if (most.isZero()) {
            add(message);
            return answerTo(message);
        }
        var asker = hasReply(message) ? asked.get() : null;
        // The timer belongs to no process, so it fires even if the system has crashed by then.
        scheduler.schedule(scheduler.between(least.toNanos(), most.toNanos()), () -> {
            add(message);
            replyAfterDelay(message, asker);
        });
        return Outcome.LATER;
    }

    private void replyAfterDelay(Object message, @Nullable ReplyTo<Object> asker) {
        try {
            var reply = answerTo(message);
            if (asker != null && reply != null && reply != Outcome.LATER) {
                asker.send(reply);
            }
        } catch (Throwable e) {
            if (asker != null) {
                asker.fail(e);
            }
        }
    }

    private @Nullable Object answerTo(Object message) throws Throwable {
        try {
            for (var rule : rules) {
                if (rule.type().isInstance(message)) {
                    return answerBy(rule, message);
                }
            }
        } catch (AssertionError e) {
            scheduler.fail(e); // Otherwise only the asking actor would see the error.
            throw e;
        }
        if (!hasReply(message)) {
            return null;
        }
        throw new IllegalStateException("the fake of " + name() + " has no answer to "
                + MessageNames.of(message) + ": stub one with answer("
                + MessageNames.classLiteral(message) + ", ...)");
    }

    private <M> @Nullable Object answerBy(Rule<M> rule, Object message) throws Throwable {
        var answer = rule.answer();
        if (answer == null) {
            return Outcome.LATER;
        }
        var reply = answer.to(rule.type().cast(message));
        var expected = messages().replyOf(numberOf(message));
        if (reply != null && expected != void.class && !expected.isInstance(reply)) {
            throw new AssertionError("the fake of " + name() + " answers " + MessageNames.of(message) + " with a "
                    + reply.getClass().getSimpleName() + ", but the reply type is " + expected.getSimpleName());
        }
        return reply;
    }

    private boolean hasReply(Object message) {
        return messages().replyOf(numberOf(message)) != void.class;
    }

    private int numberOf(Object message) {
        return messages().indexOf(message.getClass());
    }

    private MessageSet messages() {
        return GeneratedRef.of(ref()).actorType().messages();
    }

    @Override
    String name() {
        return stub.path();
    }

    @Override
    public String toString() {
        return "Fake(" + name() + ")";
    }
}

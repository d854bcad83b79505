package dev.casty.testkit.alone;

import dev.casty.ActorFailedException;
import dev.casty.Cancellable;
import dev.casty.testkit.Answer;
import dev.casty.testkit.lookup.MessageNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Records the effects of a handler under test, and holds the stubbed replies to its asks. */
final class EffectLog {
    private final List<Effect> effects = new ArrayList<>();
    private final List<Object> events = new ArrayList<>();
    /** Newest first. */
    private final List<Rule<?>> rules = new ArrayList<>();

    private record Rule<M>(Class<M> type, Answer<? super M> answer) {
        @Nullable
        Object reply(Object message) throws Throwable {
            return answer.to(type.cast(message));
        }
    }

    List<Effect> all() {
        return List.copyOf(effects);
    }

    void add(Effect effect) {
        effects.add(effect);
    }

    List<Object> events() {
        return List.copyOf(events);
    }

    void emit(Object event) {
        events.add(event);
        add(new Effect.Called("emit(" + event + ")"));
    }

    /** Records an effect that is removed again if it is canceled. */
    Cancellable addUntilCancelled(Effect effect) {
        add(effect);
        return () -> effects.removeIf(each -> each == effect);
    }

    <M> void answer(Class<M> type, Answer<? super M> answer) {
        rules.addFirst(new Rule<>(Objects.requireNonNull(type, "type"), Objects.requireNonNull(answer, "answer")));
    }

    @Nullable
    Object ask(String path, Object message, Predicate<Throwable> isRefusal) {
        add(new Effect.Asked(path, message));
        for (var rule : rules) {
            if (rule.type().isInstance(message)) {
                try {
                    return rule.reply(message);
                } catch (Throwable e) {
                    throw e instanceof RuntimeException refusal && isRefusal.test(e)
                            ? refusal
                            : new ActorFailedException(path + " failed: " + e, e);
                }
            }
        }
        throw new IllegalStateException("the ask of " + path + " with " + MessageNames.of(message)
                + " has no stubbed reply: add one with answer(" + MessageNames.classLiteral(message) + ", ...)");
    }
}

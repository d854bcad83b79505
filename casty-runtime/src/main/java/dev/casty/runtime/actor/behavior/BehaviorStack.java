package dev.casty.runtime.actor.behavior;

import dev.casty.Behavior;
import dev.casty.spi.Handlers;
import dev.casty.spi.Restored;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An immutable stack of an actor's behaviors. Null is the empty stack, with which the actor's own handlers apply.
 *
 * @param top the current behavior
 * @param handlers the handlers of the current behavior
 * @param below the stack after {@code unbecome}
 */
public record BehaviorStack(
        Behavior top, Handlers<Object> handlers, @Nullable BehaviorStack below) {
    @SuppressWarnings("unchecked") // handlers are only called with the behavior that they were pushed with
    public static BehaviorStack push(Behavior behavior, Handlers<?> handlers, @Nullable BehaviorStack below) {
        return new BehaviorStack(behavior, (Handlers<Object>) handlers, below);
    }

    public static @Nullable BehaviorStack pop(@Nullable BehaviorStack stack) {
        return stack == null ? null : stack.below;
    }

    /** Returns the behaviors from the bottom to the top. */
    public static List<Behavior> list(@Nullable BehaviorStack stack) {
        if (stack == null) {
            return List.of();
        }
        var behaviors = new ArrayDeque<Behavior>();
        for (var each = stack; each != null; each = each.below) {
            behaviors.addFirst(each.top);
        }
        return List.copyOf(behaviors);
    }

    /**
     * Recreates the behaviors that an earlier instance of the actor has pushed, since an inner class would otherwise
     * use that instance's fields.
     *
     * @param before the stack before the earlier instance changed it; its behaviors are kept
     * @param recreate copies a behavior for the current instance
     */
    public static @Nullable BehaviorStack rebind(
            @Nullable BehaviorStack stack, @Nullable BehaviorStack before, Function<Behavior, Restored<?>> recreate) {
        for (var kept = before; kept != null; kept = kept.below) {
            if (kept == stack) {
                return stack;
            }
        }
        if (stack == null) {
            return null;
        }
        var copy = recreate.apply(stack.top);
        return push(copy.behavior(), copy.handlers(), rebind(stack.below, before, recreate));
    }
}

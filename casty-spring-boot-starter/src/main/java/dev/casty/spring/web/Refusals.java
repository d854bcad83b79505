package dev.casty.spring.web;

import dev.casty.ActorFailedException;
import dev.casty.AskException;
import dev.casty.saga.SagaFailedException;
import dev.casty.spi.ActorType;
import dev.casty.spring.injection.ActorIndex;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;
import org.springframework.util.function.SingletonSupplier;

/**
 * Decides whether Spring should handle a failed ask, or the actor's exception inside it. Spring considers a cause only
 * if no method of a class matches the outer exception, so a catch-all handler hides the handler for a refusal. The ask's
 * exception is replaced only if the application has no handler for it other than a catch-all, and something else is
 * waiting for the refusal. Thread-safe.
 */
final class Refusals {
    private final ApplicationHandlers handlers;
    private final SingletonSupplier<List<ActorType<?, ?>>> actorTypes;

    Refusals(ApplicationContext context) {
        handlers = new ApplicationHandlers(context);
        actorTypes = SingletonSupplier.of(() -> ActorIndex.types(context.getClassLoader(), (name, cause) -> {}));
    }

    /** Returns {@code thrown}, or the exception to handle in its place. */
    Exception select(Exception thrown, @Nullable Object controller) {
        var layers = layersOf(thrown);
        boolean isAskFailure = layers.stream().anyMatch(Refusals::reportsRefusal);
        if (!isAskFailure && (layers.size() < 2 || !isDeclared(layers.getLast()))) {
            return thrown;
        }
        for (var layer : layers) {
            if (handlers.find(layer, controller)
                    .filter(each -> each.isFor(layer))
                    .isPresent()) {
                return forSagaHandler(layers, layer, controller).orElse(layer);
            }
        }
        var refusal = layers.getLast();
        if (!isAskFailure) {
            return refusal;
        }
        return SecurityFailure.decides(refusal)
                        && handlers.find(thrown, controller).isEmpty()
                ? refusal
                : thrown;
    }

    /** Such a refusal is wrapped only by a future's {@code join} or {@code get}, which any other code may call too. */
    private boolean isDeclared(Exception exception) {
        return actorTypes.obtain().stream().anyMatch(type -> type.isRefusal(exception));
    }

    /**
     * A handler for an undone saga takes precedence over one for the step's refusal. If Spring would find the latter
     * first, this returns a copy of the failure without that refusal.
     */
    private Optional<Exception> forSagaHandler(
            List<Exception> layers, Exception selected, @Nullable Object controller) {
        return layers.subList(0, layers.indexOf(selected)).stream()
                .filter(each -> each.getCause() instanceof SagaFailedException saga && !saga.equals(selected))
                .<Exception>map(Refusals::withoutRefusal)
                .filter(copy -> handlers.find(copy, controller)
                        .filter(each -> each.isFor(each.matched()))
                        .isPresent())
                .findFirst();
    }

    private static ActorFailedException withoutRefusal(Exception ask) {
        var reason = Objects.requireNonNull(ask.getCause()).getMessage();
        return new ActorFailedException(
                String.valueOf(ask.getMessage()), new SagaFailedException(String.valueOf(reason)));
    }

    /** Returns the wrappers, outermost first, followed by the exception that the actor threw or refused with. */
    private static List<Exception> layersOf(Exception thrown) {
        var layers = new ArrayList<Exception>();
        for (var each : DeclaredStatus.chain(thrown).toList()) {
            // The failure of an ask that the actor made says nothing about whether the request was processed.
            if (!(each instanceof Exception layer) || (each instanceof AskException && !reportsRefusal(each))) {
                break;
            }
            layers.add(layer);
            if (!reportsRefusal(each) && !(each instanceof CompletionException || each instanceof ExecutionException)) {
                break;
            }
        }
        return layers;
    }

    private static boolean reportsRefusal(Throwable exception) {
        return exception instanceof ActorFailedException || exception instanceof SagaFailedException;
    }
}

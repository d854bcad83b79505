package dev.casty.spring.web;

import dev.casty.AskException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.web.method.ControllerAdviceBean;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.method.annotation.ExceptionHandlerMethodResolver;

/**
 * Predicts which of the application's {@code @ExceptionHandler} methods Spring will call, which neither Spring MVC nor
 * WebFlux reveals. Both search the controller and then each advice, and within a class an exception before its causes.
 * Thread-safe.
 */
final class ApplicationHandlers {
    private final Supplier<List<ControllerAdviceBean>> advice;
    private final Map<Class<?>, ExceptionHandlerMethodResolver> resolvers = new ConcurrentHashMap<>();

    /** The handler in one class for {@code matched}, which is the thrown exception or one of its causes. */
    record Match(ExceptionHandlerMethodResolver resolver, Throwable matched) {
        /** Returns whether the handler was written for this exception, and is not a catch-all. */
        boolean isFor(Throwable exception) {
            var method = Objects.requireNonNull(resolver.resolveMethodByExceptionType(matched.getClass()));
            if (!matched.equals(exception)) {
                // A handler for a cause may take the ask's exception as another argument.
                return Stream.of(method.getParameterTypes())
                        .anyMatch(type -> AskException.class.isAssignableFrom(type) && type.isInstance(exception));
            }
            return !method.equals(resolver.resolveMethodByExceptionType(RuntimeException.class))
                    && !method.equals(resolver.resolveMethodByExceptionType(Exception.class));
        }
    }

    ApplicationHandlers(ApplicationContext context) {
        advice = SingletonSupplier.of(() -> ControllerAdviceBean.findAnnotatedBeans(context));
    }

    Optional<Match> find(Throwable exception, @Nullable Object controller) {
        return classesFor(controller instanceof HandlerMethod method ? method.getBeanType() : null).stream()
                .map(type -> resolvers.computeIfAbsent(type, ExceptionHandlerMethodResolver::new))
                .flatMap(resolver -> DeclaredStatus.chain(exception)
                        .filter(each -> resolver.resolveMethodByExceptionType(each.getClass()) != null)
                        .map(each -> new Match(resolver, each)))
                .findFirst();
    }

    private List<Class<?>> classesFor(@Nullable Class<?> controller) {
        var classes = new ArrayList<Class<?>>();
        if (controller != null) {
            classes.add(controller);
        }
        for (var each : advice.get()) {
            var type = each.getBeanType();
            if (type != null && type != AskProblems.class && each.isApplicableToBeanType(controller)) {
                classes.add(type);
            }
        }
        return classes;
    }
}

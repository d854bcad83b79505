package dev.casty.spring;

import dev.casty.spring.web.AskProblems;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.web.ErrorResponse;

/**
 * Auto-configuration that turns a failed ask in Spring MVC or WebFlux into a problem details response (RFC 9457).
 * Where the response has an {@code outcome} property, it tells the client whether to retry: {@code not done} means that
 * a retry is safe, and {@code unknown} that it is safe only if the request is idempotent.
 *
 * <p>The response reveals neither the actor's name nor the exception, unless the handler's exception declares its own
 * status with {@code @ResponseStatus} or {@code ErrorResponse}. The application's own {@code @ExceptionHandler} methods
 * take precedence.
 *
 * @since 0.1.0
 */
@AutoConfiguration
@ConditionalOnClass(ErrorResponse.class)
@ConditionalOnWebApplication
public final class ProblemAutoConfiguration {
    ProblemAutoConfiguration() {}

    @Bean
    @ConditionalOnMissingBean
    AskProblems castyAskProblems() {
        return new AskProblems();
    }
}

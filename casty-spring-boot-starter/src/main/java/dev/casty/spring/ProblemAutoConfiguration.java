package dev.casty.spring;

import dev.casty.spring.web.AskProblems;
import dev.casty.spring.web.ReactiveRefusals;
import dev.casty.spring.web.ServletRefusals;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.ErrorResponse;
import org.springframework.web.reactive.HandlerAdapter;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/**
 * Auto-configuration that turns a failed ask in Spring MVC or WebFlux into a problem details response (RFC 9457). Where
 * the response has an {@code outcome} property, it tells the client whether to retry: {@code not done} means that a
 * retry is safe, and {@code unknown} that it is safe only if the request is idempotent. In both cases, the client must
 * keep its idempotency key.
 *
 * <p>The response reveals neither the actor's name nor the exception, unless the handler's exception declares its own
 * status with {@code @ResponseStatus} or {@code ErrorResponse}. The application's own {@code @ExceptionHandler} methods
 * and Spring Security take precedence, and receive the actor's exception even if there is a catch-all handler.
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

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
    @ConditionalOnClass(WebMvcConfigurer.class)
    static final class Servlet {
        @Bean
        ServletRefusals castyRefusals(ApplicationContext context) {
            return new ServletRefusals(context);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
    @ConditionalOnClass(HandlerAdapter.class)
    static final class Reactive {
        @Bean
        ReactiveRefusals castyRefusals(ApplicationContext context) {
            return new ReactiveRefusals(context);
        }
    }
}

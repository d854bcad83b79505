package dev.casty.spring;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

/**
 * Auto-configuration that provides {@link ServerSentEvents} in a Spring MVC application.
 *
 * @since 0.1.0
 */
@AutoConfiguration
@ConditionalOnClass(SseEmitter.class)
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
public final class ServerSentEventsAutoConfiguration {
    ServerSentEventsAutoConfiguration() {}

    @Bean
    ServerSentEvents castyServerSentEvents() {
        return new ServerSentEvents();
    }

    /** The event precedes the web server's shutdown. Child contexts also publish theirs here. */
    @Bean
    ApplicationListener<ContextClosedEvent> castyServerSentEventsShutdown(
            ServerSentEvents streams, ApplicationContext context) {
        return event -> {
            if (event.getApplicationContext() == context) {
                streams.close();
            }
        };
    }
}

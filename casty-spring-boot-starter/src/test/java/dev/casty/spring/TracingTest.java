package dev.casty.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.opentelemetry.CastyTracing;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.context.Context;
import org.junit.jupiter.api.Test;
import org.slf4j.MDC;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;

/** With an {@code OpenTelemetry} bean, handlers continue their caller's trace. */
class TracingTest {
    private static final String TRACE = "0123456789abcdef0123456789abcdef";

    private final ApplicationContextRunner contexts = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(CastyAutoConfiguration.class, TelemetryAutoConfiguration.class))
            .withPropertyValues("casty.ask-timeout=1m")
            .withBean(
                    Till.Bank.class,
                    () -> (customer, cents) ->
                            "span " + Span.current().getSpanContext().getTraceId() + ", log " + MDC.get("trace_id"));

    private static String askInTrace(ApplicationContext context) {
        var till = context.getBean(ActorSystem.class).actor(TillRef.spec("ada"));
        var caller = SpanContext.create(TRACE, "0123456789abcdef", TraceFlags.getSampled(), TraceState.getDefault());
        return Context.root()
                .with(Span.wrap(caller))
                .wrapSupplier(() -> till.ask(new Till.Charge(1)))
                .get();
    }

    @Test
    void aHandlerRunsAndLogsInTheCallersTrace() {
        contexts.withBean(OpenTelemetry.class, OpenTelemetry::noop)
                .run(context -> assertThat(askInTrace(context)).isEqualTo("span " + TRACE + ", log " + TRACE));
    }

    @Test
    void theApplicationsOwnTracingBeanTakesPrecedence() {
        contexts.withBean(OpenTelemetry.class, OpenTelemetry::noop)
                .withBean("own", CastyTracing.class, () -> CastyTracing.of(OpenTelemetry.noop()))
                .run(context -> assertThat(askInTrace(context)).isEqualTo("span " + TRACE + ", log null"));
    }

    @Test
    void tracingIsOffWithoutAnOpenTelemetryBean() {
        contexts.run(context -> assertThat(context).doesNotHaveBean(CastyTracing.class));
    }
}

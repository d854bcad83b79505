package dev.casty.tests.dispatch;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSpec;
import dev.casty.UnionRef;
import dev.casty.testkit.Simulation;
import dev.casty.tests.fixtures.ApplicationLoader;
import dev.casty.tests.fixtures.Compiled;
import dev.casty.tests.patience.PatientSystem;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that each message is dispatched to the right handler. */
class DispatchTest {
    /** More message types than fit in one generated method. */
    private static final int MANY = 140;

    @Test
    void manyMessagesReachTheirHandlers(@TempDir Path folder) throws Exception {
        var handlers = IntStream.range(0, MANY)
                .mapToObj("public record M%1$d() {} @On int on(M%1$d message) { return %1$d; }"::formatted)
                .collect(joining());
        var source = "package wide; import dev.casty.annotation.*; @Actor public class Wide { " + handlers + " }";
        Compiled.withCasty(folder, Map.of("wide/Wide.java", source)).requireSuccess();

        try (var loader = new ApplicationLoader(folder);
                var system = PatientSystem.builder().build()) {
            var spec = (ActorSpec<?>)
                    loader.loadClass("wide.WideRef").getMethod("spec").invoke(null);
            var wide = UnionRef.of(List.of(system.actor("wide", spec)));
            for (int i = 0; i < MANY; i++) {
                Object message =
                        loader.loadClass("wide.Wide$M" + i).getConstructor().newInstance();
                assertThat(wide.ask(message)).isEqualTo(i);
            }
        }
    }

    @Test
    void subclassesOfAnOpenClassReachTheClosestHandler() {
        with(mixed -> {
            assertThat(mixed.ask(new Mixed.Open())).isEqualTo("open Open");
            assertThat(mixed.ask(new Mixed.Open() {})).isEqualTo("open ");
            assertThat(mixed.ask(new Mixed.Opener())).isEqualTo("opener Opener");
            assertThat(mixed.ask(new Mixed.Openest())).isEqualTo("opener Openest");
            // The static type of the variable doesn't matter.
            Mixed.Open hidden = new Mixed.Openest();
            assertThat(mixed.ask(hidden)).isEqualTo("opener Openest");
        });
    }

    @Test
    void subclassesOfAnAbstractClassAreAccepted() {
        with(mixed -> assertThat(mixed.ask(new Mixed.Derived())).isEqualTo("base Derived"));
    }

    @Test
    void enumsWithBodiesAreMessages() {
        with(mixed -> {
            assertThat(mixed.ask(Mixed.Operation.PLAIN)).isEqualTo(1);
            assertThat(mixed.ask(Mixed.Operation.WITH_BODY)).isEqualTo(2);
        });
    }

    @Test
    void genericRecordsAreMessages() {
        with(mixed -> assertThat(mixed.ask(new Mixed.Box<>(List.of("a", "b")))).isEqualTo("a+b"));
    }

    @Test
    void theMostSpecificHandlerWinsAndTheOthersAreFallbacks() {
        with(mixed -> {
            assertThat(mixed.ask(new Mixed.Dog())).isEqualTo("dog");
            assertThat(mixed.ask(new Mixed.Cat())).isEqualTo("animal Cat");
            assertThat(mixed.ask(new Mixed.Owl())).isEqualTo("animal Owl");
        });
    }

    @Test
    void handlersAreInheritedAndOverridden() {
        with(mixed -> {
            assertThat(mixed.ask(new Ancestor.Inherited())).isEqualTo("inherited");
            assertThat(mixed.ask(new Ancestor.Overridden())).isEqualTo("mine");
            assertThat(mixed.ask(new Chatty.Hello("you"))).isEqualTo("hello you");
        });
    }

    private interface Body {
        void run(MixedRef mixed);
    }

    private static void with(Body body) {
        Simulation.run(1, sim -> body.run(sim.system().actor("mixed", MixedRef.spec())));
    }
}

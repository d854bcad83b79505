package dev.casty.tests.provided;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorFailedException;
import dev.casty.ActorStoppedException;
import dev.casty.ActorSystem;
import dev.casty.AskException;
import dev.casty.Provider;
import dev.casty.Requirement;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.Simulation;
import java.lang.reflect.ParameterizedType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class ProvidedTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    @Test
    void dependenciesAreResolvedAgainAfterARestart() {
        var asked = new ArrayList<Requirement<?>>();
        Provider container = requirement -> {
            asked.add(requirement);
            return (Bank) () -> "bank " + asked.size();
        };
        try (var system = ActorSystem.builder()
                .journal(new MemoryJournal())
                .provide(container)
                .build()) {
            var till = system.actor("till", TillRef.spec("Ulm"));
            assertThat(till.ask(new Till.Describe())).isEqualTo("Ulm paid 0 by bank 1");

            assertThatThrownBy(() -> till.ask(new Till.Fail())).isInstanceOf(ActorFailedException.class);

            assertThat(till.ask(new Till.Describe())).isEqualTo("Ulm paid 0 by bank 2");
            assertThat(asked).extracting(Requirement::parameter).containsExactly("bank", "bank");
        }
    }

    @Test
    void stateComesFromTheJournalAndDependenciesFromTheProcess() {
        var journal = new MemoryJournal();
        Simulation.run(1, journal, sim -> {
            sim.provide(Bank.class, () -> "the old bank");
            var till = sim.system().actor("till", TillRef.spec("Ulm"));
            till.ask(new Till.Pay(5));
            till.ask(new Till.PayLater(7, MINUTE));
        });
        Simulation.run(2, journal, sim -> {
            sim.provide(Bank.class, () -> "the new bank");
            // The reminder reactivates the actor from its stored spec, without a spawn.
            sim.advance(MINUTE.multipliedBy(2));
            var till = sim.system().actor("till", TillRef.spec("Bonn"));
            assertThat(till.ask(new Till.Describe())).isEqualTo("Bonn paid 12 by the new bank");
        });
    }

    @Test
    void aMissingDependencyIsReportedAtSpawn() {
        Simulation.run(1, new MemoryJournal(), sim -> {
            sim.provide(Bank.class, "other", () -> "another bank");
            assertThatThrownBy(() -> sim.system().actor("till", TillRef.spec("Ulm")))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContainingAll("Till takes", "Bank as its parameter bank", "provide(Bank.class, ...)");
        });
    }

    @Test
    void requireProvidedReportsMissingDependenciesAtStartup() {
        var builder = ActorSystem.builder().provide(Bank.class, () -> "bank").requireProvided();
        assertThatThrownBy(builder::build)
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContainingAll("Chooser takes", "parameter main", "provide(Bank.class, \"main\", ...)")
                .hasMessageNotContaining("Till takes " + Bank.class.getName())
                .hasMessageNotContaining("alarm");
    }

    @Test
    void optionalDependenciesMayBeMissing() {
        Simulation.run(1, sim -> {
            sim.provide(Bank.class, "main", () -> "main").provide(int.class, "limit", 7);
            assertThat(sim.system().actor(ChooserRef.spec()).ask(new Chooser.Describe()))
                    .isEqualTo("main, no backup, no alarm, 7");
            sim.provide(Bank.class, "backup", () -> "backup").provide(Runnable.class, () -> {});
            assertThat(sim.system().actor(ChooserRef.spec()).ask(new Chooser.Describe()))
                    .isEqualTo("main, backup, an alarm, 7");
        });
    }

    @Test
    void aProviderSeesTheSameGenericTypeAsReflection() {
        Provider container = requirement -> {
            var type = (ParameterizedType) requirement.type();
            assertThat(type).isEqualTo(typeOfField("texts"));
            assertThat(typeOfField("texts")).isEqualTo(type).hasSameHashCodeAs(type);
            return (Supplier<List<String>>) () -> List.of("one", "two");
        };
        try (var system = ActorSystem.builder().provide(container).build()) {
            assertThat(system.actor(ArchiveRef.spec()).ask(new Archive.Size())).isEqualTo(2);
        }
    }

    private static final Supplier<List<String>> texts = List::of;

    private static java.lang.reflect.Type typeOfField(String name) {
        try {
            return ProvidedTest.class.getDeclaredField(name).getGenericType();
        } catch (NoSuchFieldException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void oneValueCannotSatisfyTwoParameterizationsOfAClass() {
        try (var system = ActorSystem.builder().provide(Supplier.class, () -> 3).build()) {
            assertThat(system.actor(ArchiveRef.spec(1)).ask(new Archive.Size())).isEqualTo(4);
            assertThatThrownBy(() -> system.actor(ArchiveRef.spec()))
                    .hasMessageContainingAll(
                            "Supplier<java.lang.Integer>", "Supplier<java.util.List", "give each a name");
        }
    }

    @Test
    void aValueOfTheWrongTypeIsRejectedAndItsTypeIsNamed() {
        var builder = ActorSystem.builder();
        @SuppressWarnings({"unchecked", "rawtypes"})
        Class<Object> bank = (Class) Bank.class;
        assertThatThrownBy(() -> builder.provide(bank, "a bank"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("Bank", "java.lang.String");

        Provider wrong = requirement -> "a bank";
        try (var system = builder.provide(wrong).journal(new MemoryJournal()).build()) {
            var till = system.actor("till", TillRef.spec("Ulm"));
            assertThatThrownBy(() -> till.ask(new Till.Describe()))
                    .isInstanceOfAny(ActorFailedException.class, ActorStoppedException.class)
                    .isInstanceOf(AskException.class)
                    .cause()
                    .hasMessageContainingAll("Till takes", "java.lang.String");
        }
    }
}

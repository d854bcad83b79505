package dev.casty.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorSpec;
import dev.casty.ActorSystem;
import dev.casty.Requirement;
import dev.casty.spring.Injected.Bank;
import dev.casty.spring.Injected.Rule;
import dev.casty.spring.Injected.Store;
import dev.casty.spring.injection.BeanProvider;
import dev.casty.spring.injection.CastyRuntimeHints;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.predicate.RuntimeHintsPredicates;
import org.springframework.beans.factory.NoUniqueBeanDefinitionException;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.context.PropertyPlaceholderAutoConfiguration;
import org.springframework.boot.convert.ApplicationConversionService;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Primary;
import org.springframework.context.annotation.Scope;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.Order;

/** {@code @Provided} parameters are resolved by Spring's rules. */
class InjectionTest {
    private static AnnotationConfigApplicationContext context;

    static class Beans {
        final List<Object> events = new CopyOnWriteArrayList<>();

        @Bean
        @Primary
        Bank live() {
            return () -> "live";
        }

        @Bean
        Bank sandbox() {
            return () -> "sandbox";
        }

        @Bean
        @Injected.Offshore
        Bank island() {
            return () -> "island";
        }

        @Bean
        @Qualifier("cached")
        Store<String> names() {
            return () -> "Ada";
        }

        @Bean
        @Qualifier("cached")
        Store<Integer> numbers() {
            return () -> 7;
        }

        @Bean
        @Order(2)
        Rule lenient() {
            return () -> "lenient";
        }

        @Bean
        @Order(1)
        Rule strict() {
            return () -> "strict";
        }

        @Bean
        @Scope("prototype")
        Injected.Prototype prototype() {
            return new Injected.Prototype();
        }

        @Bean
        List<Duration> shortDelays() {
            return List.of();
        }

        @Bean
        List<Duration> longDelays() {
            return List.of();
        }

        @EventListener
        void on(Injected.Infrastructure event) {
            events.add(event);
        }
    }

    @BeforeAll
    static void start() {
        context = new AnnotationConfigApplicationContext();
        context.getBeanFactory().setConversionService(ApplicationConversionService.getSharedInstance());
        TestPropertyValues.of("shop.limit=500").applyTo(context);
        context.register(Beans.class, PropertyPlaceholderAutoConfiguration.class, CastyAutoConfiguration.class);
        context.refresh();
    }

    @AfterAll
    static void stop() {
        context.close();
    }

    private static List<Object> injected(ActorSpec<InjectedRef> spec) {
        return injected(context.getBean(ActorSystem.class), spec);
    }

    private static List<Object> injected(ActorSystem system, ActorSpec<InjectedRef> spec) {
        return system.actor(spec).ask(new Injected.Get(), Duration.ofMinutes(1));
    }

    private static void assertRejected(ActorSpec<InjectedRef> spec, String... texts) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> context.getBean(ActorSystem.class).actor(spec))
                .withMessageContainingAll(texts)
                .withMessageNotContaining("provide(");
    }

    private static ApplicationContextRunner contexts() {
        return new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(CastyAutoConfiguration.class));
    }

    @Test
    void aQualifierOverridesThePrimaryBean() {
        assertThat(injected(InjectedRef.spec(new Injected.Primary()))).containsExactly("live");
        assertThat(injected(InjectedRef.spec(new Injected.Qualified()))).containsExactly("sandbox");
        assertThat(injected(InjectedRef.spec(new Injected.CustomQualifier()))).containsExactly("island");
    }

    @Test
    void theNameInProvidedIsABeanNameOrAQualifier() {
        assertThat(injected(InjectedRef.spec(new Injected.Named()))).containsExactly("sandbox", "Ada", "sandbox");
    }

    @Test
    void typeArgumentsSelectABean() {
        assertThat(injected(InjectedRef.spec(new Injected.Generic()))).containsExactly("Ada", 7);
    }

    @Test
    void theParameterNameSelectsABean() {
        assertThat(injected(InjectedRef.spec(new Injected.ParameterName()))).containsExactly("strict", "lenient");
    }

    @Test
    void collectionsContainAllMatchingBeansInOrder() {
        assertThat(injected(InjectedRef.spec(new Injected.Collections())))
                .containsExactly(List.of("strict", "lenient"), Set.of("strict", "lenient"), 2);
        assertThat(injected(InjectedRef.spec(new Injected.NoElements()))).containsExactly(0, 0, 0);
    }

    @Test
    void providersAndOptionalsTolerateAMissingBean() {
        assertThat(injected(InjectedRef.spec(new Injected.Providers())))
                .containsExactly(List.of("strict", "lenient"), null);
        assertThat(injected(InjectedRef.spec(new Injected.Optionals()))).containsExactly(Optional.empty(), null);
    }

    @Test
    void valuesAreResolvedAndConverted() {
        assertThat(injected(InjectedRef.spec(new Injected.Values())))
                .containsExactly(500, Duration.ofSeconds(5), "sandbox");
    }

    @Test
    void anActorCanPublishApplicationEvents() {
        assertThat(injected(InjectedRef.spec(new Injected.Infrastructure()))).containsExactly("500");
        assertThat(context.getBean(Beans.class).events).containsExactly(new Injected.Infrastructure());
    }

    @Test
    void aLazyParameterGetsAProxy() {
        assertThat(injected(InjectedRef.spec(new Injected.Deferred()))).containsExactly("live");
    }

    @Test
    void eachInstanceGetsItsOwnPrototype() {
        var spec = InjectedRef.spec(new Injected.Scoped());

        assertThat(injected(spec)).doesNotContainAnyElementsOf(injected(spec));
    }

    @Test
    void anUnresolvableParameterIsRejectedAtSpawnWithAdviceForSpring() {
        assertRejected(InjectedRef.spec(new Injected.Missing()), "parameter absent", "has no matching bean");
        assertRejected(InjectedRef.spec(new Injected.MissingName()), "\"archive\"", "has no matching bean");
        assertRejected(InjectedRef.spec(new Injected.WrongTypeArgument()), "Long", "has no matching bean");
        assertRejected(InjectedRef.spec(new Injected.Ambiguous()), "several beans match", "strict", "lenient");
        assertRejected(InjectedRef.spec(new Injected.MissingProperty()), "Could not resolve placeholder 'shop.unset'");
    }

    @Test
    void twoMatchingListBeansFailTheActorInsteadOfInjectingAnEmptyList() {
        assertThatThrownBy(() -> injected(InjectedRef.spec(new Injected.AmbiguousList())))
                .hasRootCauseInstanceOf(NoUniqueBeanDefinitionException.class);
    }

    @Test
    void aConstructorThatSpringCannotSeeIsInjectedByTypeAndName() {
        var provider = new BeanProvider(context.getBeanFactory());

        assertThat(provider.provide(new Requirement<>("Hidden", "bank", Bank.class, "", false)))
                .isSameAs(context.getBean("live"));
        assertThat(provider.provide(new Requirement<>("Hidden", "bank", Bank.class, "sandbox", false)))
                .isSameAs(context.getBean("sandbox"));
    }

    static class LazyBank {
        @Bean
        @Lazy
        Till.Bank bank() {
            return (customer, cents) -> "paid";
        }
    }

    @Test
    void theStartupCheckCreatesNoBean() {
        contexts()
                .withUserConfiguration(LazyBank.class)
                .withPropertyValues("casty.require-provided=true")
                .run(lazy -> assertThat(lazy.getBeanFactory().containsSingleton("bank"))
                        .isFalse());
    }

    @Test
    void theStartupCheckRejectsAmbiguousBeans() {
        contexts()
                .withBean("first", Till.Bank.class, () -> (customer, cents) -> "first")
                .withBean("second", Till.Bank.class, () -> (customer, cents) -> "second")
                .withPropertyValues("casty.require-provided=true")
                .run(ambiguous ->
                        assertThat(ambiguous).getFailure().rootCause().hasMessageContaining("several beans match"));
    }

    static class AskDuringStartup extends LazyBank {
        @Bean
        String receipt(ActorSystem system) {
            return system.actor(TillRef.spec("ada")).ask(new Till.Charge(1), Duration.ofMinutes(1));
        }
    }

    @Test
    void aBeanCanAskAnActorWhoseDependencyDoesNotExistYet() {
        contexts()
                .withUserConfiguration(AskDuringStartup.class)
                .run(started -> assertThat(started.getBean("receipt")).isEqualTo("paid"));
    }

    @Test
    void aProviderOfTheApplicationSuppliesWhatTheContextLacks() {
        var absent = new Injected.Absent() {};
        SystemCustomizer customizer = settings -> settings.provide(requirement -> switch (requirement.parameter()) {
            case "absent" -> absent;
            case "set" -> Set.of(absent);
            default -> null;
        });

        contexts().withBean(SystemCustomizer.class, () -> customizer).run(custom -> {
            var system = custom.getBean(ActorSystem.class);
            assertThat(injected(system, InjectedRef.spec(new Injected.Missing())))
                    .containsExactly(absent);
            assertThat(injected(system, InjectedRef.spec(new Injected.NoElements())))
                    .containsExactly(1, 0, 0);
        });
    }

    @Test
    void aotHintsCoverInjectedConstructors() throws NoSuchMethodException {
        var hints = new RuntimeHints();

        new CastyRuntimeHints().registerHints(hints, getClass().getClassLoader());

        assertThat(hints)
                .matches(RuntimeHintsPredicates.reflection()
                        .onConstructorInvocation(Till.class.getDeclaredConstructor(String.class, Till.Bank.class)));
    }
}

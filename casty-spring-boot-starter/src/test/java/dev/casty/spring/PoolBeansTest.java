package dev.casty.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import dev.casty.ActorSystem;
import dev.casty.pool.PoolStatus;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aot.generate.DefaultGenerationContext;
import org.springframework.aot.generate.InMemoryGeneratedFiles;
import org.springframework.aot.generate.NameGenerator;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.aot.ApplicationContextAotGenerator;
import org.springframework.javapoet.ClassName;

/** Each pool is a bean, whose size a property may override. */
class PoolBeansTest {
    private final ApplicationContextRunner contexts = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(CastyAutoConfiguration.class))
            .withPropertyValues("casty.strict=true");

    record Gallery(ScalerPool scalers) {}

    @Test
    void aPoolIsInjectedByItsType() {
        contexts.withBean(Gallery.class)
                .run(context -> assertThat(
                                context.getBean(Gallery.class).scalers().halve(640))
                        .isEqualTo(320));
    }

    @Test
    void aPoolThatNoBeanUsesIsNotCreated() {
        contexts.run(context -> assertThat(
                        context.getBean(ActorSystem.class).inspector().pools())
                .isEmpty());
    }

    @Test
    void aBeanOfTheApplicationTakesPrecedence() {
        try (var other = ActorSystem.create()) {
            var own = ScalerPool.of(other);
            contexts.withBean("own", ScalerPool.class, () -> own)
                    .withBean(Gallery.class)
                    .run(context ->
                            assertThat(context.getBean(Gallery.class).scalers()).isSameAs(own));
        }
    }

    @Test
    void anApplicationWithAPoolCanBeProcessedAheadOfTime() {
        var generation = new DefaultGenerationContext(
                new NameGenerator(ClassName.get(Gallery.class)), new InMemoryGeneratedFiles());
        try (var context = new AnnotationConfigApplicationContext()) {
            context.register(CastyAutoConfiguration.class, Gallery.class);

            assertThatNoException()
                    .isThrownBy(() -> new ApplicationContextAotGenerator().processAheadOfTime(context, generation));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void thePropertyOverridesTheSize(boolean isClustered) {
        contexts.withBean(Gallery.class)
                .withPropertyValues(
                        "casty.pools.scalers.size=5",
                        "casty.cluster.enabled=" + isClustered,
                        "casty.cluster.network=local",
                        "casty.cluster.port=0")
                .run(context -> assertThat(
                                context.getBean(ActorSystem.class).inspector().pools())
                        .containsExactly(new PoolStatus("scalers", 5, 0, 0)));
    }

    @Test
    void anInvalidSizeFailsStartupByName() {
        contexts.withPropertyValues("casty.pools.scalers.size=0")
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .isInstanceOf(InvalidConfigurationPropertyValueException.class)
                        .hasMessageContainingAll("casty.pools.scalers.size", "must be at least 1"));
    }
}

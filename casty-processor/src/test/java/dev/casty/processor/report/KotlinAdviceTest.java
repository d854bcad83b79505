package dev.casty.processor.report;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KotlinAdviceTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        remove Cart.class, or annotate the class    | remove Cart::class, or annotate the class
        @Union({SomeActor.class, OtherActor.class}) | @Union(SomeActor::class, OtherActor::class)
        make it final and rename it to bank         | make it a val and rename it to bank
        remove final, or mark it transient          | make it a var, or annotate it with @Transient
        @Durable(exclude = "cache")                 | @Durable(exclude = ["cache"])
        use a record or a final class               | use a data class or a class
        """)
    void javaTermsBecomeKotlinTerms(String java, String kotlin) {
        assertThat(KotlinAdvice.terms(java)).isEqualTo(kotlin);
    }

    @ParameterizedTest
    @ValueSource(strings = {"or make it final instead of abstract", "rename School.classes", "the file records it"})
    void similarWordsWithAnotherMeaningAreKept(String advice) {
        assertThat(KotlinAdvice.terms(advice)).isEqualTo(advice);
    }
}

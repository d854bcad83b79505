package dev.casty.runtime.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

class WeakIdRegistryTest {
    private final WeakIdRegistry<Object> numbers = new WeakIdRegistry<>();
    private final RandomGenerator random = new SplittableRandom(1);

    @Test
    void eachObjectHasOneIdAndIsFoundByIt() {
        var one = new Object();
        var other = new Object();
        long number = numbers.idOf(one, random);

        assertThat(numbers.idOf(other, random)).isNotEqualTo(number);
        assertThat(numbers.idOf(one, random)).isEqualTo(number);
        assertThat(numbers.get(number)).isSameAs(one);
        assertThat(numbers.get(number - 1)).isNull();
    }

    @Test
    void anUnreachableObjectIsNotRetained() {
        long number = idOfUnreachableObject();

        await().atMost(Duration.ofMinutes(1)).until(() -> {
            System.gc();
            return numbers.get(number) == null;
        });
    }

    @Test
    void aReachableObjectSurvivesSweeps() {
        var staying = new Object();
        long number = numbers.idOf(staying, random);
        for (int i = 0; i < 10_000; i++) {
            idOfUnreachableObject();
        }
        System.gc();
        idOfUnreachableObject();

        assertThat(numbers.get(number)).isSameAs(staying);
    }

    private long idOfUnreachableObject() {
        return numbers.idOf(new Object(), random);
    }
}

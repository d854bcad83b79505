package dev.casty.tests.evolution;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.StableName;
import dev.casty.codec.Surroundings;
import dev.casty.journal.MemoryJournal;
import dev.casty.runtime.durable.spec.StoredSpec;
import dev.casty.runtime.durable.spec.TypeIndex;
import dev.casty.tests.patience.PatientSystem;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Checks that a stored spec, which reactivates an actor for its reminders, survives changes to the constructor. */
class RecipeTest {
    @Actor
    @Durable
    @StableName("evolution.Alarm")
    @SuppressWarnings("CASTY-0209") // an older version
    static final class Before {
        record Ring() {}

        Before(int height, String place) {}

        @On
        void ring(Ring order) {}
    }

    @Actor
    @Durable
    @StableName("evolution.Alarm")
    static final class After {
        record GetAll() {}

        private final transient String all;

        After(String place, Optional<String> owner, long height) {
            all = place + owner + height;
        }

        @On
        String all(GetAll query) {
            return all;
        }
    }

    @Test
    void argumentsStoredByAnEarlierVersionAreMatchedByName() {
        var spec = RecipeTest_BeforeRef.spec(7, "tower");
        var written = StoredSpec.write(spec.plan(), spec.arguments(), 0, Surroundings.NONE);

        try (var system = PatientSystem.builder().journal(new MemoryJournal()).build()) {
            var alarm = (RecipeTest_AfterRef)
                    system.actor("alarm", StoredSpec.read(written, TypeIndex.load(), Surroundings.NONE));
            assertThat(alarm.ask(new After.GetAll())).isEqualTo("towerOptional.empty7");
        }
    }
}

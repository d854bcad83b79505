package dev.casty.tests.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.tests.patience.PatientSystem;
import org.junit.jupiter.api.Test;

/** Checks the guide's description of a durable actor in a system without a journal. */
class WithoutJournalTest {
    @Test
    void theErrorExplainsHowToConfigureAJournal() {
        try (var system = PatientSystem.create()) {
            assertThatThrownBy(() -> system.actor("diary", DiaryRef.spec()))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("Diary")
                    .hasMessageContaining("journal(FileJournal.at(path))")
                    .hasMessageContaining("In Spring Boot, set casty.journal")
                    .hasMessageContaining(".durable(false)");
        }
    }

    @Test
    void aDurableActorRunsWithoutAJournalIfDurabilityIsDisabled() {
        try (var system = PatientSystem.create()) {
            DiaryRef diary = system.actor("diary", DiaryRef.spec().durable(false));

            assertThat(diary.ask(new Diary.Write("dear diary"))).isEqualTo(1);
        }
    }
}

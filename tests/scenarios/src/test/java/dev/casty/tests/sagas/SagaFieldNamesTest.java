package dev.casty.tests.sagas;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.annotation.Await;
import dev.casty.annotation.End;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.Prefix;
import dev.casty.annotation.Saga;
import dev.casty.annotation.Start;
import dev.casty.annotation.Step;
import dev.casty.journal.MemoryJournal;
import dev.casty.saga.GetResult;
import dev.casty.testkit.Simulation;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A saga's fields may be named like those of its generated actor. */
class SagaFieldNamesTest {
    record Begin(String user) {}

    record Confirm() {}

    abstract static class Job {
        String sagaWaiters = "";
    }

    @Saga
    @Keyed("upload")
    @Prefix("Upload")
    abstract static class Upload extends Job {
        int sagaProgress;
        boolean sagaInterceptor;

        Upload(String id) {}

        @Start
        void begin(Begin order) {
            sagaWaiters = order.user();
        }

        @Step(undo = "unload")
        void load() {
            sagaProgress += 50;
            sagaInterceptor = true;
        }

        void unload() {}

        @Await
        void confirmed(Confirm confirmation) {
            sagaProgress += 50;
        }

        @End
        String summary() {
            return sagaWaiters + " " + sagaProgress + " " + sagaInterceptor;
        }
    }

    @Test
    void bothKindsOfFieldsSurviveACrash() {
        Simulation.run(1, new MemoryJournal(), simulation -> {
            UploadRef.of(simulation.system(), "a").ask(new Begin("ann"));
            simulation.runUntilIdle();
            simulation.crash();

            var upload = UploadRef.of(simulation.system(), "a");
            upload.ask(new Confirm());

            assertThat(upload.ask(new GetResult())).isEqualTo("ann 100 true");
        });
    }

    @Test
    void theGeneratedFieldsKeepTheirStoredNames() {
        var state = UploadDispatch.TYPE.state();

        assertThat(IntStream.range(0, state.size())
                        .mapToObj(field -> state.key(field).name()))
                .containsExactly("sagaProgress", "sagaWaiters", "ownSagaProgress", "sagaInterceptor", "ownSagaWaiters");
    }
}

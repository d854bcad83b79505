package dev.casty.tests.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.casty.ActorContext;
import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.Simulation;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** A handler that is blocked when its process crashes never resumes, and must not outlive the simulation. */
class AbandonedHandlersTest {
    @Actor
    static class Mute {
        record Question() {}

        @On
        CompletionStage<String> on(Question question) {
            return new CompletableFuture<>();
        }
    }

    @Actor
    static class Interviewer {
        record Begin(Runnable beforeAsking) {}

        @On
        void on(Begin begin, ActorContext<?> context) {
            begin.beforeAsking().run();
            context.actor("mute", AbandonedHandlersTest_MuteRef.spec()).ask(new Mute.Question());
        }
    }

    @Test
    void theThreadOfABlockedHandlerIsCollectedWithTheSimulation() {
        var threads = new ArrayList<WeakReference<Thread>>();
        Simulation.run(1, new MemoryJournal(), simulation -> {
            simulation
                    .actor("interviewer", AbandonedHandlersTest_InterviewerRef.spec())
                    .send(new Interviewer.Begin(() -> threads.add(new WeakReference<>(Thread.currentThread()))));
            simulation.runUntilIdle();
            simulation.crash();
        });

        assertThat(threads).hasSize(1);
        await().atMost(Duration.ofMinutes(1)).until(() -> {
            System.gc();
            return threads.getFirst().refersTo(null);
        });
    }
}

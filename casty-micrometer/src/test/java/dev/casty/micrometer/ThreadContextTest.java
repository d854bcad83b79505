package dev.casty.micrometer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import io.micrometer.context.ContextRegistry;
import io.micrometer.context.ContextSnapshotFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests that handlers see the sender's thread-local values. */
class ThreadContextTest {
    private final ActorSystem system = ActorSystem.create();
    private final DoormanRef doorman = system.actor("doorman", DoormanRef.spec());

    ThreadContextTest() {
        var registry = new ContextRegistry().registerThreadLocalAccessor("user", Doorman.USER);
        system.listen(new ThreadContext(ContextSnapshotFactory.builder()
                .contextRegistry(registry)
                .clearMissing(true)
                .build()));
    }

    @AfterEach
    void stop() {
        Doorman.USER.remove();
        system.close();
    }

    @Test
    void valuesPropagateFromActorToActor() {
        Doorman.USER.set("ada");
        assertThat(doorman.ask(new Doorman.WhoIsThere())).isEqualTo("ada");
        assertThat(doorman.ask(new Doorman.AskAnother())).isEqualTo("ada");
    }

    @Test
    void valuesDoNotLeakIntoTheNextMessage() {
        Doorman.USER.set("ada");
        doorman.ask(new Doorman.WhoIsThere());
        Doorman.USER.remove();
        assertThat(doorman.ask(new Doorman.WhoIsThere())).isEqualTo("nobody");
    }
}

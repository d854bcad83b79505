package dev.casty.tests.stopping;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.depth.Jvm;
import dev.casty.tests.puppet.Puppet;
import dev.casty.tests.puppet.PuppetRef;
import dev.casty.tests.puppet.Script;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests a handler that calls {@code System.exit} in a program whose shutdown hook closes the system. */
class SystemExitTest {
    /** The program, which runs in its own JVM. */
    static final class Program {
        private Program() {}

        public static void main(String[] args) {
            var system = ActorSystem.create();
            Runtime.getRuntime().addShutdownHook(new Thread(system::close));
            var other = new Script();
            other.onStop = ctx -> System.out.println("the other actor has stopped");
            system.actor("other", PuppetRef.spec(other)).ask(new Puppet.Note("n"));
            system.actor("puppet", PuppetRef.spec(new Script())).send(new Puppet.Act(ctx -> System.exit(3)));
        }
    }

    @Test
    @Timeout(120)
    void closeDoesNotWaitForAHandlerThatExitsTheJvm() throws IOException, InterruptedException {
        var exit = Jvm.of(Program.class).run();

        assertThat(exit.status()).isEqualTo(3);
        assertThat(exit.output())
                .contains("the other actor has stopped")
                .doesNotContain("interrupting", "still running");
    }
}

package dev.casty.tests.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSpec;
import dev.casty.ActorSystem;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.Prefix;
import dev.casty.cluster.ClusterScope;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.Simulation;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** An actor that is due, but that the running program can't create, is counted until it runs again. */
@Execution(ExecutionMode.SAME_THREAD)
class StrandedActorsTest {
    private static volatile boolean isReadable = true;

    /** A constructor argument that a later version of the program rejects. */
    record Edition(int number) {
        Edition {
            if (!isReadable) {
                throw new IllegalArgumentException("this edition was removed");
            }
        }
    }

    @Actor
    @Durable
    @Prefix("Newsletter")
    static final class Newsletter {
        record Plan() {}

        final Edition edition;

        Newsletter(Edition edition) {
            this.edition = edition;
        }

        @On
        void plan(Plan order, NewsletterContext ctx) {
            ctx.remind("next", Duration.ofSeconds(10), order);
        }
    }

    @AfterEach
    void restoreTheEdition() {
        isReadable = true;
    }

    private static void check(
            ActorSpec<NewsletterRef> spec, Supplier<ActorSystem> system, Runnable restart, Consumer<Duration> advance) {
        system.get().actor("newsletter", spec).ask(new Newsletter.Plan());
        assertThat(stranded(system.get())).isZero();

        isReadable = false;
        restart.run();
        advance.accept(Duration.ofMinutes(2));
        assertThat(stranded(system.get())).isOne();
        assertThat(system.get().health().reasons()).singleElement().asString().contains("can't be reactivated: 1");

        isReadable = true;
        advance.accept(Duration.ofMinutes(2));
        assertThat(stranded(system.get())).isZero();
        assertThat(system.get().health().reasons()).isEmpty();
    }

    private static double stranded(ActorSystem system) {
        return system.figures().stream()
                .filter(each -> each.measure().name().equals("casty.stranded.actors"))
                .findFirst()
                .orElseThrow()
                .value();
    }

    private static void checkCluster(ClusterSimulation cluster) {
        check(
                NewsletterRef.spec(new Edition(1)).scope(ClusterScope.replicas(1)),
                () -> cluster.node(0),
                () -> {
                    cluster.kill(0);
                    cluster.restart(0);
                },
                cluster::advance);
    }

    @Test
    void aStandaloneSystemReportsIt() {
        Simulation.run(
                1,
                new MemoryJournal(),
                simulation -> check(
                        NewsletterRef.spec(new Edition(1)),
                        simulation::system,
                        simulation::restart,
                        simulation::advance));
    }

    @Test
    void aNodeWithItsOwnJournalReportsIt() {
        ClusterSimulation.run(1, 1, StrandedActorsTest::checkCluster);
    }

    @Test
    void aNodeWithASharedJournalReportsIt() {
        ClusterSimulation.runWithSharedJournal(1, 1, StrandedActorsTest::checkCluster);
    }
}

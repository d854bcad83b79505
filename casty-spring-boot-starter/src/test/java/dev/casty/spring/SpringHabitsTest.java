package dev.casty.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.casty.ActorSystem;
import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import dev.casty.annotation.Prefix;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.ClusterSystem;
import dev.casty.journal.Journal;
import dev.casty.journal.MemoryJournal;
import dev.casty.micrometer.ThreadContext;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.slf4j.MDC;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionTemplate;

/** What a Spring developer does out of habit either works, or causes a warning. */
@ExtendWith(OutputCaptureExtension.class)
class SpringHabitsTest {
    private final ApplicationContextRunner contexts = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(CastyAutoConfiguration.class))
            .withPropertyValues("casty.ask-timeout=1m");

    @Actor
    @Prefix("MdcReader")
    static final class MdcReader {
        record Read() {}

        @On
        String read(Read query) {
            return String.valueOf(MDC.get("request"));
        }
    }

    private static final class NoDatabase extends AbstractPlatformTransactionManager {
        private static final long serialVersionUID = 1;

        @Override
        protected Object doGetTransaction() {
            return new Object();
        }

        @Override
        protected void doBegin(Object transaction, TransactionDefinition definition) {}

        @Override
        protected void doCommit(DefaultTransactionStatus status) {}

        @Override
        protected void doRollback(DefaultTransactionStatus status) {}
    }

    @AfterEach
    void clearMdc() {
        MDC.clear();
    }

    private static MdcReaderRef reader(ClusterSystem node) {
        return node.actor("reader", MdcReaderRef.spec().scope(ClusterScope.cluster()));
    }

    @Test
    void theMdcReachesAHandlerOnAnyNodeAndThreadContextSaysThatItDoesNot(CapturedOutput output) {
        var nodes = contexts.withBean(ThreadContext.class, () -> new ThreadContext())
                .withPropertyValues("casty.cluster.enabled=true", "casty.cluster.port=0");
        nodes.run(first -> nodes.withPropertyValues("casty.cluster.seeds="
                        + first.getBean(ClusterSystem.class).address())
                .run(second -> {
                    for (var node : List.of(first.getBean(ClusterSystem.class), second.getBean(ClusterSystem.class))) {
                        MDC.put("request", "a=b & \u00e7");
                        assertThat(reader(node).ask(new MdcReader.Read())).isEqualTo("a=b & \u00e7");
                        MDC.clear();
                        assertThat(reader(node).ask(new MdcReader.Read())).isEqualTo("null");
                    }
                    await().atMost(Duration.ofMinutes(1))
                            .until(() -> output.getAll().contains("ThreadContext doesn't reach"));
                }));
    }

    @Test
    void aRollbackAfterAnAskIsReportedOnce(CapturedOutput output) {
        var transactions = new TransactionTemplate(new NoDatabase());
        contexts.withBean(Journal.class, MemoryJournal::new).run(context -> {
            var counter = context.getBean(ActorSystem.class).actor("counter", CounterRef.spec());
            transactions.executeWithoutResult(status -> counter.ask(new Counter.Add(1)));
            assertThat(output).doesNotContain("rolled back");

            for (int i = 0; i < 2; i++) {
                transactions.executeWithoutResult(status -> {
                    counter.ask(new Counter.Add(1));
                    status.setRollbackOnly();
                });
            }

            assertThat(output).containsOnlyOnce("rolled back after it had sent Counter.Add");
        });
    }
}

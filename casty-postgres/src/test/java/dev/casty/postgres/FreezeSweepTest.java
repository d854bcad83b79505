package dev.casty.postgres;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorSystem;
import dev.casty.postgres.Freezer.Fault;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

class FreezeSweepTest {
    private final FreezeSweep sweep = new FreezeSweep(FailingScript::new, 1);

    @Test
    void aFailureNamesEachPointAndItsCausesInOneLine() {
        var points = List.of(
                new FreezePoint("hold", "renew", Fault.NONE, false),
                new FreezePoint("hold", "read", Fault.LOST_REQUEST, false));
        var causes = "java.lang.IllegalStateException: no start, caused by java.lang.AssertionError: two lines";

        assertThatThrownBy(() -> sweep.run(points))
                .hasMessage(
                        "2 of 2 runs failed: [hold: renew, NONE] %s; [hold: read, LOST_REQUEST] %s", causes, causes);
    }

    @Test
    void aFailedDiscoveryNamesItsStep() {
        assertThatThrownBy(() -> sweep.discover(List.of()))
                .hasMessageStartingWith("1 of 1 runs failed: [the discovery of hold] java.lang.IllegalStateException");
    }

    private static final class FailingScript extends FreezeScript {
        FailingScript() {
            super(new Sql("unused", "unused"), Duration.ZERO);
        }

        @Override
        ActorSystem start(Freezer freezer) {
            throw new CompletionException(new IllegalStateException("no start", new AssertionError("two\n  lines")));
        }

        @Override
        List<Step> steps() {
            return commonSteps();
        }

        @Override
        GuestbookOracle bookOn(ActorSystem host, String description) {
            return newBook(description);
        }
    }
}

package dev.casty.tests.durable;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.casty.codec.Surroundings;
import dev.casty.runtime.durable.Persistence;
import dev.casty.runtime.durable.fields.StateTracker;
import dev.casty.spi.GeneratedRef;
import java.lang.management.ManagementFactory;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;

/** A leaving node stops all of its actors at once, so each byte that a stop allocates or retains prolongs its pauses. */
class StopCostTest extends DurableFixture {
    private static final int CALLS = 10_000;

    @Test
    void stoppingAnActorWithoutCallbacksCreatesNoGuardForThem() {
        var account = account();
        account.ask(new Account.Deposit(1));

        system.close();

        assertThat(GeneratedRef.of(account).target())
                .extracting("cold.durability.turn.persistence", InstanceOfAssertFactories.type(Persistence.class))
                .extracting("staleInstanceGuard")
                .isNull();
    }

    @Test
    void lookingForEditsThatNeedAFinalSnapshotAllocatesNothing() {
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        var state = new StateTracker<>(TallyDispatch.TYPE.state(), Surroundings.NONE);
        state.restore(new Tally());
        boolean hasNewEdits = state.hasNewEdits();

        long before = threads.getCurrentThreadAllocatedBytes();
        for (int i = 0; i < CALLS; i++) {
            hasNewEdits |= state.hasNewEdits();
        }
        long bytesPerCall = (threads.getCurrentThreadAllocatedBytes() - before) / CALLS;

        assertThat(hasNewEdits).isFalse();
        assertThat(bytesPerCall).isZero();
    }
}

package dev.casty.tests.transactions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.casty.ActorSystem;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.Prefix;
import dev.casty.depth.Jvm;
import dev.casty.depth.Slow;
import dev.casty.journal.MemoryJournal;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Runs in its own JVM, because other tests turn the fast path of a send off for the whole process. */
@Slow
class SendFromBlockTest {
    @Actor
    @Durable
    @Prefix("FeeBox")
    static final class FeeBox {
        record Add() {}

        record Total() {}

        int fees;

        @On
        void add(Add add) {
            fees++;
        }

        @On
        int total(Total total) {
            return fees;
        }
    }

    @Test
    void aSendToANamedDurableActorFailsAndChangesNothing() throws IOException, InterruptedException {
        Jvm.run(Jvm.of(SendFromBlockTest.class).command()).requireSuccess();
    }

    public static void main(String[] args) {
        try (var system = ActorSystem.builder().journal(new MemoryJournal()).build()) {
            var fees = system.actor("fees", FeeBoxRef.spec());

            assertThatIllegalStateException()
                    .isThrownBy(
                            () -> system.transaction(AccountRef.of(system, 1)).run(tx -> fees.send(new FeeBox.Add())))
                    .withMessageContaining("would not be part of the running transaction");
            assertThat(fees.ask(new FeeBox.Total())).isZero();
        }
    }
}

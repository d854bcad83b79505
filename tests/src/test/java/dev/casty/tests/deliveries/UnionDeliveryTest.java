package dev.casty.tests.deliveries;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.UnionRef;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.Prefix;
import dev.casty.annotation.Retry;
import dev.casty.annotation.Union;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.Simulation;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** {@code deliverToUnion} accepts typed and untyped unions, and delivers each message to the member that handles it. */
class UnionDeliveryTest {
    @Test
    void messagesToANestedUnionAreRetried() {
        Simulation.run(1, new MemoryJournal(), simulation -> {
            var mailer = simulation.actor("mailer", FlakyMailerRef.spec(new AtomicInteger()));
            var archive = simulation.actor("archive", NoticeArchiveRef.spec());
            var all = AllOutletsRef.of(MailOutletsRef.of(mailer), archive);

            simulation.actor("sender", UnionSenderRef.spec()).ask(new Sender.Typed(all));
            simulation.advance(Duration.ofMinutes(1));

            assertThat(mailer.ask(new Mailer.Attempts())).isEqualTo(2);
            assertThat(archive.ask(new Archive.Count())).isEqualTo(1);
        });
    }

    @Test
    void messagesToAnUntypedUnionAreRetried() {
        Simulation.run(1, new MemoryJournal(), simulation -> {
            var mailer = simulation.actor("mailer", FlakyMailerRef.spec(new AtomicInteger()));
            var archive = simulation.actor("archive", NoticeArchiveRef.spec());

            simulation.actor("sender", UnionSenderRef.spec()).ask(new Sender.Untyped(archive.or(mailer)));
            simulation.advance(Duration.ofMinutes(1));

            assertThat(mailer.ask(new Mailer.Attempts())).isEqualTo(2);
        });
    }

    @Test
    void aFakeCanReplaceAMemberWithARetryPolicy() {
        Simulation.run(1, new MemoryJournal(), simulation -> {
            var mails = new AtomicInteger();
            var mailer = simulation.fake("mailer", FlakyMailerRef.class).answer(Mailer.Mail.class, mail -> {
                mails.incrementAndGet();
                return null;
            });
            var all = AllOutletsRef.of(
                    MailOutletsRef.of(mailer.ref()), simulation.actor("archive", NoticeArchiveRef.spec()));

            simulation.actor("sender", UnionSenderRef.spec()).ask(new Sender.Typed(all));
            simulation.advance(Duration.ofMinutes(1));

            assertThat(mails).hasValue(1);
        });
    }

    @Union(Mailer.class)
    @Prefix("MailOutlets")
    interface MailOutlets {}

    @Union({MailOutlets.class, Archive.class})
    @Prefix("AllOutlets")
    interface AllOutlets {}

    @Actor
    @Durable
    @Prefix("UnionSender")
    static final class Sender {
        record Typed(AllOutletsRef to) {}

        record Untyped(UnionRef to) {}

        @On
        void typed(Typed order, UnionSenderContext ctx) {
            ctx.deliverToUnion(order.to()).send(new Mailer.Mail());
            ctx.deliverToUnion(order.to()).send(new Archive.Store());
        }

        @On
        void untyped(Untyped order, UnionSenderContext ctx) {
            ctx.deliverToUnion(order.to()).send(new Mailer.Mail());
        }
    }

    /** Fails its first attempt, so that a plain send would be lost. */
    @Actor
    @Prefix("FlakyMailer")
    static final class Mailer {
        record Mail() {}

        record Attempts() {}

        private final AtomicInteger attempts;

        Mailer(AtomicInteger attempts) {
            this.attempts = attempts;
        }

        @On
        @Retry(maxAttempts = 5)
        void mail(Mail mail) {
            if (attempts.incrementAndGet() == 1) {
                throw new IllegalStateException("the mail server is down");
            }
        }

        @On
        int count(Attempts question) {
            return attempts.get();
        }
    }

    @Actor
    @Durable
    @Prefix("NoticeArchive")
    static final class Archive {
        record Store() {}

        record Count() {}

        int stored;

        @On
        void store(Store order) {
            stored++;
        }

        @On
        int count(Count question) {
            return stored;
        }
    }
}

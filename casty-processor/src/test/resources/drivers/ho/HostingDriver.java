package ho;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.casty.ActorRef;
import dev.casty.ActorSystem;
import dev.casty.pool.PoolStatus;
import dev.casty.spi.ScheduleType;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class HostingDriver {
    private static final Instant TIME = Instant.parse("2027-03-01T01:30:00Z");

    @Test
    void aScheduleCreatesItsRecordWithTheScheduledTime() {
        assertThat(BillingDispatch.TYPE.schedules())
                .extracting(
                        ScheduleType::name,
                        each -> each.cron().toString(),
                        ScheduleType::catchUp,
                        each -> each.message().apply(TIME))
                .containsExactlyInAnyOrder(
                        tuple("invoices", "30 2 * * mon-fri in Europe/Berlin", true, new Billing.Run(TIME)),
                        tuple("purge", "@daily in UTC", false, new Billing.Purge()));
    }

    @Test
    void aScheduleCreatesItsOperationWithTheScheduledTime() {
        assertThat(ReportsDispatch.TYPE.schedules())
                .extracting(each -> each.message().apply(TIME))
                .containsExactlyInAnyOrder(new ReportsOp.Monthly(TIME), new ReportsOp.Weekly());
    }

    @Test
    void aClassWithoutARoleHasMain() {
        assertThat(ReportsDispatch.TYPE.role()).isEqualTo("batch");
        assertThat(BillingDispatch.TYPE.role()).isEqualTo("main");
    }

    @Test
    void aPoolTakesRecords(ActorSystem system) {
        ParserPool.of(system).send(new Parser.Append("a"));

        assertThat(ParserPool.of(system).ask(new Parser.Text())).isEqualTo("a");
        assertThat(ParserPool.of(system).askAsync(new Parser.Text()).join()).isEqualTo("a");
    }

    @Test
    void aPoolTakesOperations(ActorSystem system) {
        var pool = ThumbnailsPool.of(system);

        pool.send().halve(2);

        assertThat(pool.halve(640)).isEqualTo(320);
        assertThat(pool.askAsync().halve(100).join()).isEqualTo(50);
        assertThat(system.inspector().pools()).extracting(PoolStatus::size).containsExactly(8);
    }

    @Test
    void aPoolIsNotARefAndOffersNone() {
        assertThat(ActorRef.class.isAssignableFrom(ThumbnailsPool.class)).isFalse();
        assertThat(ThumbnailsPool.class.getMethods())
                .noneMatch(each -> ActorRef.class.isAssignableFrom(each.getReturnType()));
    }
}

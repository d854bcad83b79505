package dev.casty.processor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Slow;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The schema file records the name of each schedule, because the progress is stored under it. */
@Slow
class ScheduleSchemaTest {
    private static final String SCHEDULE =
            "@dev.casty.schedule.Schedule(name = \"invoices\", cron = \"@daily\", zone = \"UTC\")";
    private static final String RECORDS =
            "@Actor @Keyed(\"billing\") final class Billing { @On " + SCHEDULE + " void run(Ping ping) {} }";
    private static final String OPERATIONS = "@Actor(methods = true) @Durable @Keyed(\"billing\") final class Billing {"
            + " @On " + SCHEDULE + " void run(java.time.Instant time) {} }";

    @TempDir
    Path temp;

    @ParameterizedTest
    @ValueSource(strings = {RECORDS, OPERATIONS})
    void aRenamedScheduleIsAnErrorUntilItsLineIsDeleted(String program) {
        var module = new SchemaModule(temp).release(program);
        var renamed = program.replace("invoices", "bills");

        assertThat(module.text()).contains("shop.Billing schedules invoices: cron");
        assertThat(module.update(renamed)).singleElement().asString().contains("no longer has the schedule invoices");

        module.deleteLines(" schedules ");
        assertThat(module.release(renamed).text()).contains("shop.Billing schedules bills: cron");
    }

    @Test
    void aRemovedScheduleIsAnError() {
        var module = new SchemaModule(temp).release(RECORDS);

        assertThat(module.update(RECORDS.replace(SCHEDULE, "")))
                .singleElement()
                .asString()
                .contains("no longer has the schedule invoices");
    }

    @Test
    void aNewScheduleMustBeRecorded() {
        var module = new SchemaModule(temp).release(OPERATIONS.replace(SCHEDULE, ""));

        assertThat(module.check(OPERATIONS)).singleElement().asString().contains("[CASTY-0223]");
    }

    @Test
    void theTimesMayChangeFreely() {
        var module = new SchemaModule(temp).release(RECORDS);

        assertThat(module.check(RECORDS.replace("@daily", "0 4 * * *").replace("UTC", "Asia/Tokyo")))
                .isEmpty();
    }
}

package dev.casty.processor;

import static dev.casty.processor.SchemaModule.actor;
import static dev.casty.processor.SchemaModule.cart;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Slow;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The compiler names the stored messages that a new migration may affect. */
class UnmigratedMessageTest {
    private static final String CREDIT = "record Credit(int amount) {} @On void credit(Credit credit) {}";
    private static final String FIRST = cart("", "double euros;" + CREDIT);
    private static final String CENTS = """
        long cents;
        record V1(double euros) {}
        record V2(long cents) {}
        @Migrate(from = 1, sameMeaning = {%s}) static V2 toCents(V1 old) { return null; }
        """;

    @TempDir
    Path temp;

    private static String second(String sameMeaning, String members) {
        return cart("@StateVersion(2)", CENTS.formatted(sameMeaning) + members);
    }

    @Test
    void aNewMigrationIsReportedUntilItsOldMessagesAreListed() {
        var module = new SchemaModule(temp).release(FIRST);

        assertThat(module.check(second("", CREDIT)))
                .singleElement()
                .asString()
                .contains("[CASTY-0230]", "Credit.amount", "sameMeaning = {Credit.class}");
        assertThat(module.check(second("Credit.class", CREDIT))).noneMatch(each -> each.contains("[CASTY-0230]"));
    }

    @Test
    void anUpdateIsRejectedUntilTheOldMessagesAreListed() {
        var module = new SchemaModule(temp).release(FIRST);
        var before = module.text();

        assertThat(module.check(second("", CREDIT), SchemaModule.UPDATE))
                .singleElement()
                .asString()
                .contains("[CASTY-0230]");
        assertThat(module.text()).isEqualTo(before);
        assertThat(module.check(second("Credit.class", CREDIT), SchemaModule.UPDATE))
                .isEmpty();
    }

    @Test
    void withoutAnEarlierSchemaItIsANote() {
        assertThat(new SchemaModule(temp).remarks(second("", CREDIT), SchemaModule.UPDATE))
                .anyMatch(each -> each.contains("NOTE: [CASTY-0230]"))
                .noneMatch(each -> each.contains("WARNING"));
    }

    @Test
    @Slow
    void aMigrationThatIsAlreadyRecordedIsNotReported() {
        var module = new SchemaModule(temp).release(FIRST).release(second("Credit.class", CREDIT));

        assertThat(module.remarks(second("", CREDIT))).isEmpty();
    }

    @Test
    @Slow
    void newMessagesNewComponentsAndOtherTypesAreNotReported() {
        var note = "record Note(String text%s) {} @On void note(Note note) {}";
        var module = new SchemaModule(temp).release(cart("", "double euros;" + note.formatted("")));

        module.release(second("", CREDIT + note.formatted(", long cents")));

        assertThat(module.text()).contains("version 2");
    }

    @Test
    @Slow
    void eventsCallsRepliesBehaviorsAndRenamedComponentsAreReported() {
        var bank = actor("Bank", "", "record Quote() {} @On long quote(Quote quote) { return 0; }");
        var members = """
            record Line(java.math.BigDecimal price) {}
            record Paid(List<Line> lines) {}
            record Credit(%s) {}
            @On void credit(Credit credit) {}
            @OnResult(Bank.class) void quoted(Bank.Quote quote, dev.casty.Result<Long> price) {}
            static final class Owing implements dev.casty.Behavior {
                final long debt;
                Owing(long debt) { this.debt = debt; }
                @On void ping(Ping ping) {}
            }
            """;
        var emits = "@Emits(Cart.Paid.class)";
        var module =
                new SchemaModule(temp).release(bank + cart(emits, "double euros;" + members.formatted("int euros")));
        var renamed = members.formatted("@StableName(\"euros\") long cents");

        assertThat(module.check(bank + cart(emits + " @StateVersion(2)", CENTS.formatted("") + renamed)))
                .singleElement()
                .asString()
                .contains("the reply to Bank.Quote, Credit.euros, Owing.debt and Paid.lines.price");
    }
}

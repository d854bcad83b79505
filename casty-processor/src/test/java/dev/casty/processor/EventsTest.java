package dev.casty.processor;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Slow;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the code that {@code @Emits} generates, and the schema file against changed events. */
@Slow
class EventsTest {
    private static final String EVENTS = "sealed interface Event {} record Added(long pieces) implements Event {}"
            + " record Closed() implements Event {}";

    @TempDir
    Path temp;

    private static String cart(String events) {
        return SchemaModule.cart("@Emits(Cart.Event.class)", events);
    }

    @Test
    void storedEventsMustStayReadable() {
        var module = new SchemaModule(temp).release(cart(EVENTS));

        assertThat(module.text()).contains("shop.Cart emits shop.Cart$Added: shop.Cart$Added");
        assertThat(module.update(cart(EVENTS.replace("long", "UUID"))))
                .singleElement()
                .asString()
                .contains("[CASTY-0221] pieces");
        assertThat(module.update(cart(EVENTS.replace("Closed", "Ended"))))
                .singleElement()
                .asString()
                .contains("[CASTY-0222] Cart no longer emits", "@StableName(\"shop.Cart$Closed\")");
        assertThat(module.update(cart(EVENTS.replace("record Closed", "@StableName(\"shop.Cart$Closed\") record Ended")
                        + " record Paid() implements Event {}")))
                .isEmpty();
    }

    @Test
    void followersMayBeInOtherPackagesAndFollowEachOther() {
        var sources =
                new Sources(temp.resolve("src")).add("shop/Seat.java", """
                    package shop;
                    import dev.casty.annotation.*;
                    @Actor @Durable @Keyed("seat") @Emits(value = Seat.Event.class, to = report.Report.class)
                    public final class Seat {
                        public enum Cabin { FIRST, ECONOMY }
                        public sealed interface Event {}
                        public record Booked(int day) implements Event {}
                        public record Cleaned() implements Event {}
                        public Seat(Cabin cabin) {}
                        @On void closed(report.Report.Closed event, SeatContext ctx) { ctx.emit(new Cleaned()); }
                    }
                    """).add("report/Report.java", """
                        package report;
                        import dev.casty.annotation.*;
                        import dev.casty.stream.Emitted;
                        import shop.Seat;
                        @Actor @Durable @Keyed("report") @Ignores(Seat.Cleaned.class)
                        @Emits(value = Report.Closed.class, to = Seat.class)
                        public final class Report {
                            public record Closed() {}
                            public Report(int day, Seat.Cabin cabin) {}
                            @On void booked(Emitted<Seat.Booked> event, ReportContext ctx) { ctx.emit(new Closed()); }
                        }
                        """);

        for (var compiler : Compiler.tried()) {
            assertThat(compiler.compile(sources.files(), temp.resolve(compiler.name()), Compiler.libraries())
                            .errors())
                    .isEmpty();
        }
    }

    private static String audit(String... types) {
        return Stream.of(types)
                .map(each ->
                        "@On void on%s(dev.casty.stream.Emitted<%s> emitted) {}".formatted(each.replace(".", ""), each))
                .collect(joining(
                        " ",
                        cart(EVENTS) + "record Sold(int cents) {} @Actor @Keyed(\"audit\") final class Audit {",
                        "}"));
    }

    @Test
    void emittedHandlersMustNotShareAnEvent() {
        assertThat(new SchemaModule(temp).update(audit("Cart.Event", "Cart.Added")))
                .singleElement()
                .asString()
                .contains("[CASTY-0116]", "no event matches two of them");
    }

    @Test
    void pendingEventsMustNotBeReadAsAnotherTypeWithTheSameComponents() {
        var twin = "record Bought(int cents) {}";
        var module = new SchemaModule(temp).release(audit("Sold") + twin);

        assertThat(module.update(audit("Bought") + twin))
                .singleElement()
                .asString()
                .contains("[CASTY-0222] Audit no longer accepts Emitted<Sold>");
        assertThat(module.update(audit("Sold").replace("Sold", "Bought"))).isEmpty();
    }

    @Test
    void eachEventTypeOfEmittedIsCheckedSeparately() {
        var module = new SchemaModule(temp).release(audit("Sold"));

        assertThat(module.update(audit("Cart.Added", "Cart.Closed")))
                .singleElement()
                .asString()
                .contains("[CASTY-0222] Audit no longer accepts Emitted<Sold>");
        assertThat(module.update(audit("Cart.Event", "Sold").replace("int cents", "UUID cents")))
                .singleElement()
                .asString()
                .contains("[CASTY-0221] cents");

        module.release(audit("Cart.Event", "Sold"));
        assertThat(module.update(audit("Sold")))
                .singleElement()
                .asString()
                .contains("[CASTY-0222] Audit no longer accepts Emitted<Event>");

        module.deleteLines("follows shop.Cart");
        assertThat(module.update(audit("Sold"))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "int.class, CASTY-0742",
        "java.util.List.class, CASTY-0742",
        "'value = String.class, to = String.class', CASTY-0744",
        "'value = String.class, keep = 100_001', CASTY-0743"
    })
    void aMistakeGivesOneError(String emits, String code) {
        var source = SchemaModule.cart("@Emits(" + emits + ")", "");

        assertThat(new SchemaModule(temp).update(source))
                .singleElement()
                .asString()
                .contains(code);
    }
}

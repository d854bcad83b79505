package dev.casty.tests.evolution;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.Behavior;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.Prefix;
import dev.casty.annotation.StableName;
import dev.casty.journal.MemoryJournal;
import dev.casty.spi.GeneratedRef;
import dev.casty.spi.MessageCodecs;
import dev.casty.testkit.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Stored reminders and deliveries of nested messages survive the renaming of their actor. */
class RenamedActorTest {
    private static final String CART = "dev.casty.tests.evolution.RenamedActorTest$Cart";
    private static final String PRINTER = "dev.casty.tests.evolution.RenamedActorTest$Printer";

    private final MemoryJournal journal = new MemoryJournal();

    @Test
    void remindersFireAfterTheRename() {
        Simulation.run(
                1, journal, old -> old.actor("cart", UnrenamedCartRef.spec()).ask(new Cart.Open()));

        Simulation.run(2, journal, current -> {
            var basket = current.actor("cart", RenamedCartRef.spec());
            current.advance(Duration.ofHours(3));
            assertThat(basket.ask(new Basket.Show())).containsExactly("expired teapot", "purged");
        });
    }

    @Test
    void pendingDeliveriesArriveAfterTheRename() {
        Simulation.run(1, journal, old -> {
            var printer = old.actor("printer", UnrenamedPrinterRef.spec());
            old.actor("till", RenamingTillRef.spec()).ask(new Till.Sell(printer));
        });

        Simulation.run(2, journal, current -> {
            var plotter = current.actor("printer", RenamedPrinterRef.spec());
            current.actor("till", RenamingTillRef.spec());
            current.advance(Duration.ofHours(1));
            assertThat(plotter.ask(new Plotter.Show())).containsExactly("receipt");
        });
    }

    @Test
    void bothNamesAreReadButTheWrittenNameIsUnchanged() {
        var type = RenamedCartDispatch.TYPE;
        int expire = type.messages().indexOf(Basket.Expire.class);

        assertThat(MessageCodecs.numberOfStored(type, CART + "$Expire")).isEqualTo(expire);
        assertThat(MessageCodecs.numberOfStored(type, Basket.Expire.class.getName()))
                .isEqualTo(expire);
        assertThat(type.codecs().stableName(expire)).isEqualTo(Basket.Expire.class.getName());
    }

    @Test
    void aMessageThatIsLaterGivenAStableNameIsStillReadUnderItsBinaryName() {
        var type = RenamedCartDispatch.TYPE;

        assertThat(MessageCodecs.numberOfStored(type, Basket.Show.class.getName()))
                .isEqualTo(type.messages().indexOf(Basket.Show.class));
    }

    @Test
    void aStableNameTakesPrecedenceOverAnAlias() {
        var type = RenamedCartDispatch.TYPE;

        assertThat(MessageCodecs.numberOfStored(type, CART + "$Look"))
                .isEqualTo(type.messages().indexOf(Basket.Show.class));
    }

    @Test
    void aMessageOfAnotherClassWithTheSameSimpleNameIsNotMatched() {
        assertThat(MessageCodecs.numberOfStored(RenamedCartDispatch.TYPE, "shop.Voucher$Expire"))
                .isEqualTo(-1);
    }

    @Test
    void aFakeAcceptsTheAliasesOfTheActorItReplaces() {
        Simulation.run(1, simulation -> {
            var type = GeneratedRef.of(
                            simulation.fake("cart", RenamedCartRef.class).ref())
                    .actorType();
            assertThat(MessageCodecs.numberOfStored(type, CART + "$Expire"))
                    .isEqualTo(type.messages().indexOf(Basket.Expire.class));
        });
    }

    @Actor
    @Durable
    @Prefix("UnrenamedCart")
    @SuppressWarnings("CASTY-0209") // the old version of Basket
    static final class Cart {
        record Open() {}

        record Line(String sku) {}

        record Expire(Line line) {}

        @On
        void open(Open order, UnrenamedCartContext ctx) {
            ctx.remind("expire", Duration.ofHours(1), new Expire(new Line("teapot")));
            ctx.remind("purge", Duration.ofHours(2), new Closed.Purge());
            ctx.become(new Closed());
        }

        final class Closed implements Behavior {
            record Purge() {}

            @On
            void expire(Expire due) {}

            @On
            void purge(Purge due) {}
        }
    }

    @Actor
    @Durable
    @Prefix("RenamedCart")
    @StableName(CART)
    static final class Basket {
        record Look() {}

        record Line(String sku) {}

        record Expire(Line line) {}

        @StableName(CART + "$Look")
        record Show() {}

        List<String> log = new ArrayList<>();

        @On
        void look(Look order) {}

        final class Closed implements Behavior {
            record Purge() {}

            @On
            void expire(Expire due) {
                log.add("expired " + due.line().sku());
            }

            @On
            void purge(Purge due) {
                log.add("purged");
            }

            @On
            List<String> show(Show question) {
                return List.copyOf(log);
            }
        }
    }

    @Actor
    @Durable
    @Prefix("RenamingTill")
    static final class Till {
        record Sell(UnrenamedPrinterRef printer) {}

        @On
        void sell(Sell order, RenamingTillContext ctx) {
            ctx.deliverTo(order.printer()).send(new Printer.Print("receipt"));
        }
    }

    @Actor
    @Prefix("UnrenamedPrinter")
    @SuppressWarnings("CASTY-0209") // the old version of Plotter
    static final class Printer {
        record Print(String text) {}

        /** Never completes, so that the delivery stays pending. */
        @On
        CompletableFuture<Void> print(Print order) {
            return new CompletableFuture<>();
        }
    }

    @Actor
    @Prefix("RenamedPrinter")
    @StableName(PRINTER)
    static final class Plotter {
        record Print(String text) {}

        record Show() {}

        private final List<String> printed = new ArrayList<>();

        @On
        void print(Print order) {
            printed.add(order.text());
        }

        @On
        List<String> show(Show question) {
            return List.copyOf(printed);
        }
    }
}

package dev.casty.tests.erasure;

import static dev.casty.tests.erasure.Markers.NAME;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.depth.Slow;
import dev.casty.tests.fixtures.TestSchema;
import dev.casty.tests.readmodels.Application;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An erasure removes what is stored as sensitive and nothing else, whichever release runs it. */
@Slow
class OtherReleaseTest {
    private static final String LATER = """
        @Actor @Durable @Queryable @Keyed("client") @Emits(Client.Invoiced.class) @EventLog
        final class Client {
            @Sensitive interface Personal {}
            record Address(String street) implements Personal {}
            record Guest(@Sensitive String alias) { Guest { if (alias.isBlank()) throw new IllegalArgumentException(); } }
            record Share<T>(T owner, long cents) {}
            record Invoiced(long cents, long tax, Address address, Set<Guest> guests, Map<Address, Long> fees, Share<Address> share) {}
            record Invoice(String name) {}
            record Forget() {}
            record Get() {}
            record Row(String name) {}
            String name = "";
            long taxes;
            @Sensitive String email = "";
            Client(String id) {}
            @View Row row() { return new Row(name); }
            @On void on(Invoice invoice, ClientContext ctx) {
                name = email = invoice.name();
                taxes += 190;
                var home = new Address(name);
                var guests = Set.of(new Guest(name), new Guest(name + "2"));
                var fees = Map.of(home, 3L, new Address(name + "2"), 4L);
                ctx.emit(new Invoiced(1000, 190, home, guests, fees, new Share<>(home, 50)));
            }
            @On void on(Forget forget, ClientContext ctx) { name = email = ""; ctx.erase(); }
            @On String on(Get get) { return taxes + "/" + email; }
        }
        """;
    private static final String EARLIER = """
        @Actor @Durable @Keyed("client") %s
        final class Client {
            record Invoiced(long cents) {}
            record Forget() {}
            String name = "";
            Client(String id) {}
            @On void on(Forget forget, ClientContext ctx) { name = ""; ctx.erase(); }
        }
        """;
    private static final String FORGET = """
        case "forget" -> { ClientRef.of(system, "1").ask(new Client.Forget()); yield ""; }
        """;
    private static final String COMMANDS = FORGET + """
        case "invoice" -> { ClientRef.of(system, "1").ask(new Client.Invoice(words[1])); yield ""; }
        case "get" -> {
            var client = ClientRef.of(system, "1");
            var event = client.history().page(1).items().getFirst().event();
            yield client.ask(new Client.Get()) + " " + event.cents() + " " + event.tax() + " " + event.guests().size()
                    + " " + new TreeSet<>(event.fees().values()) + " " + event.share().cents();
        }
        """;

    @TempDir
    static Path folder;

    private static Application later;

    private final TestSchema schema = TestSchema.create();

    @BeforeAll
    static void compile() throws IOException {
        later = Application.compile(folder, LATER, COMMANDS);
    }

    private String run(Application release, String command) {
        try (var system =
                release.as(() -> ActorSystem.builder().journal(schema.journal()).build())) {
            return release.run(system, command);
        }
    }

    private void assertErasedBy(Application release) {
        run(later, "invoice " + NAME);
        assertThat(Markers.in(schema)).hasSizeGreaterThanOrEqualTo(4);

        run(release, "forget");

        assertThat(Markers.in(schema)).isEmpty();
        assertThat(run(later, "get")).isEqualTo("190/ 1000 190 2 [3, 4] 50");
    }

    @Test
    void theReleaseThatWroteTheData() {
        assertErasedBy(later);
    }

    @Test
    void aReleaseThatLacksFieldsAndComponents() throws IOException {
        assertErasedBy(
                Application.compile(folder, EARLIER.formatted("@Emits(Client.Invoiced.class) @EventLog"), FORGET));
    }

    @Test
    void aReleaseWithoutTheLog() throws IOException {
        assertErasedBy(Application.compile(folder, EARLIER.formatted(""), FORGET));
    }

    @ParameterizedTest
    @CsvSource({"'', '', the field phone", "phone, '', a part of the field home", "phone, street, []"})
    void anErasureIsIncompleteUntilRemovedValuesAreDropped(String field, String component, String problems)
            throws IOException {
        var first = Application.compile(folder, """
            @Actor @Durable @Keyed("client")
            final class Client {
                record Home(String country, String street) {}
                String phone;
                String fax = "none";
                Home home;
                Client(String id) {}
                @On void on(Home moved) { home = moved; phone = moved.street(); fax = null; }
            }
            """, """
            case "move" -> { ClientRef.of(system, "1").ask(new Client.Home("NL", words[1])); yield ""; }
            """);
        var second = Application.compile(folder, """
            @Actor @Durable @Keyed("client") %s
            final class Client {
                %s record Home(String country) {}
                Home home;
                Client(String id) {}
                @On void on(Home moved) { home = moved; }
            }
            """.formatted(dropped(field), dropped(component)), """
            case "erase" -> system.inspector().operations().erase(ClientRef.of(system, "1").path()).join().problems();
            """);
        run(first, "move " + NAME);

        assertThat(run(second, "erase")).contains(problems);
        assertThat(Markers.in(schema).isEmpty()).isEqualTo(problems.equals("[]"));
    }

    private static String dropped(String name) {
        return name.isEmpty() ? "" : "@Dropped(\"" + name + "\")";
    }
}

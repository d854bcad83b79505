package dev.casty.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.journal.Entry;
import dev.casty.journal.Journal;
import dev.casty.journal.MemoryJournal;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.QueryableState;
import dev.casty.journal.QueryableStates;
import dev.casty.journal.Receipt;
import dev.casty.journal.Stored;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;

/** Tests the JSON form of queryable states, without a database. */
class QueryableFormsTest {
    private final Map<String, QueryableState> states = new ConcurrentHashMap<>();

    /** An in-memory journal that records the last queryable state of each actor. */
    private final class Remembering implements OpenJournal {
        private final OpenJournal entries;

        Remembering(Journal journal) {
            entries = journal.open();
        }

        @Override
        public CompletableFuture<Stored> readAsync(String key) {
            return entries.readAsync(key);
        }

        @Override
        public void append(String key, long sequence, Entry.Kind kind, byte[] payload, Receipt receipt) {
            var state = receipt.queryableState();
            if (state != null) {
                states.put(key, state);
            }
            entries.append(key, sequence, kind, payload, receipt);
        }

        @Override
        public boolean keepsQueryableStates() {
            return true;
        }

        @Override
        public Set<String> keys() {
            return entries.keys();
        }

        @Override
        public void close() {
            entries.close();
        }
    }

    @Test
    void eachTypeHasItsForm() {
        var journal = new MemoryJournal();
        try (var system =
                ActorSystem.builder().journal(() -> new Remembering(journal)).build()) {
            AccountRef account = system.actor("ada", AccountRef.spec());
            AssortmentRef assortment = system.actor("all", AssortmentRef.spec());
            assortment.ask(new Assortment.Fill(account));
            assortment.ask(new Assortment.Close("Christmas"));
        }
        var state = states.get("/all");
        assertThat(state.type()).isEqualTo("dev.casty.postgres.Assortment");
        assertThat(state.behavior()).isEqualTo("Closed");
        assertThat(state.json()).isEqualTo("""
            {"open":true,\
            "large":9223372036854775807,\
            "half":0.5,\
            "letter":"x",\
            "nothing":null,\
            "text":"\\"quoted\\" \\\\ \\u000a \ufffd \ufffd \ud83d\ude00",\
            "size":"LARGE",\
            "huge":1000000000000000000000000000000,\
            "price":12.50,\
            "id":"00000000-0000-0001-0000-000000000002",\
            "at":"2026-12-24T18:00:00.500Z",\
            "time":"PT1H30M",\
            "day":"2026-12-24",\
            "year":"2026",\
            "bytes":"\\\\x00ff",\
            "numbers":[1,2],\
            "some":"a",\
            "none":null,\
            "payments":[{"Card":{"holder":"Ada"}},{"Cash":{}}],\
            "byNumber":{"7":["1970-01-01T00:00:00Z"]},\
            "byPlace":{"{\\"row\\":3,\\"seat\\":\\"b\\"}":"Ada"},\
            "byDay":{"2026-12-24":"SMALL"},\
            "queue":["first","second"],\
            "account":"/ada",\
            "@behaviors":[{"Closed":{"reason":"Christmas"}}]}\
            """);
        assertThat(states).doesNotContainKey("/ada");
        try (var open = journal.open()) {
            assertThat(new QueryableStates().of("/all", open.read("/all"))).isEqualTo(state);
            assertThat(new QueryableStates().of("/ada", open.read("/ada"))).isNull();
        }
    }

    @Test
    void aJournalWithoutADatabaseIgnoresQueryableStates() {
        try (var system = ActorSystem.builder().journal(new MemoryJournal()).build()) {
            CartRef cart = system.actor("cart", CartRef.spec());
            assertThat(cart.ask(new Cart.Add("tea", 2))).isEqualTo(2);
        }
        assertThat(states).isEmpty();
    }
}

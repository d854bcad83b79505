package dev.casty.journal.tool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorSystem;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.Prefix;
import dev.casty.codec.Codecs;
import dev.casty.codec.Unpacker;
import dev.casty.journal.tool.value.MessagePackFormatter;
import dev.casty.journal.tool.value.PrintLimits;
import dev.casty.journal.tool.value.ValueParser;
import io.netty.buffer.Unpooled;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Values that JSON can't express survive an export and an import. */
class ExportValuesTest {
    @Actor
    @Durable
    @Prefix("Lookup")
    static final class Lookup {
        record Fill() {}

        record Edit() {}

        record Find() {}

        Map<String, String> headers = Map.of();
        List<Set<BigDecimal>> prices = List.of();
        float limit;

        @On
        void fill(Fill order) {
            headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
            headers.put("Accept", "html");
            prices = List.of(new TreeSet<>(Set.of(new BigDecimal("1.50"))));
            limit = Float.NEGATIVE_INFINITY;
        }

        @On
        void edit(Edit order) {
            headers.put("ACCEPT", "json");
        }

        @On
        String find(Find query) {
            return headers.get("accept") + " " + prices.getFirst().contains(new BigDecimal("1.5")) + " " + limit;
        }
    }

    private static ActorSystem start(Path journal) {
        return ActorSystem.builder()
                .askTimeout(Duration.ofMinutes(1))
                .journal(Shop.journal(journal))
                .build();
    }

    @Test
    void comparatorsAndInfiniteFloatsAreKept(@TempDir Path directory) {
        var journal = directory.resolve("journal");
        var file = directory.resolve("state.txt").toString();
        try (var system = start(journal)) {
            var lookup = system.actor("lookup", LookupRef.spec());
            lookup.ask(new Lookup.Fill());
            lookup.ask(new Lookup.Edit());
        }

        assertThat(Run.of(directory, "export", journal.toString(), "/lookup", file)
                        .err())
                .isEmpty();
        assertThat(Run.of(directory, "import", journal.toString(), file, "--yes")
                        .err())
                .isEmpty();

        try (var system = start(journal)) {
            assertThat(system.actor("lookup", LookupRef.spec()).ask(new Lookup.Find()))
                    .isEqualTo("json true -Infinity");
        }
    }

    @Test
    void aLargeSortedCollectionKeepsItsMark() {
        var keys = IntStream.rangeClosed(0, 65_535)
                .mapToObj(each -> "\"k" + each + "\"")
                .collect(Collectors.joining(", "));

        var encoded = ValueParser.parse("sorted[" + keys + "]");

        assertThat(new Unpacker(Unpooled.wrappedBuffer(encoded))
                        .unpack(Codecs.set(Codecs.STRING))
                        .contains("K7"))
                .isTrue();
        assertThat(MessagePackFormatter.format(encoded, PrintLimits.NONE).toString())
                .contains("sorted");
    }

    @Test
    void onlyACollectionCanBeSorted() {
        assertThatThrownBy(() -> ValueParser.parse("sorted sorted[]"))
                .hasMessageContaining("expected {..} or [..] after sorted");
    }
}

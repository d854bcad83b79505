package dev.casty.tests.readmodels;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.cluster.DevelopmentCluster;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import dev.casty.journal.FileJournal;
import dev.casty.journal.MemoryJournal;
import dev.casty.query.Listed;
import dev.casty.query.Page;
import dev.casty.testkit.SharedMemoryJournal;
import dev.casty.tests.fixtures.TestSchema;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Random rows and queries give the same results on every journal. PostgreSQL's own comparisons are the reference. */
@Slow
class ViewPropertyTest {
    private static final List<String> TEXTS = Arrays.asList(
            null,
            "",
            "a",
            "A",
            "a ",
            "ab",
            "Z",
            "ä",
            "\uFFFD",
            "\uD83D\uDE00",
            "\uE000",
            "'",
            "\\",
            "{\"}",
            "NULL",
            "%");
    private static final List<Integer> INTS = Arrays.asList(null, 0, -1, 1, Integer.MIN_VALUE, Integer.MAX_VALUE);
    private static final List<Long> LONGS = List.of(0L, 1L, -1L, Long.MIN_VALUE, Long.MAX_VALUE);
    private static final List<Double> REALS = Arrays.asList(
            null,
            0.0,
            -0.0,
            0.1,
            -1e300,
            Double.MIN_VALUE,
            Double.NaN,
            Double.POSITIVE_INFINITY,
            Double.NEGATIVE_INFINITY);
    private static final List<BigDecimal> PRICES = Stream.of(
                    null,
                    "0",
                    "0.00",
                    "10",
                    "10.0",
                    "1E+1",
                    "9.99",
                    "-0.001",
                    "1E-20",
                    "123456789012345678901234567890.5")
            .map(each -> each == null ? null : new BigDecimal(each))
            .toList();
    private static final List<Instant> TIMES = Arrays.asList(
            null,
            Instant.MIN,
            Instant.MAX,
            Instant.EPOCH,
            Instant.ofEpochSecond(0, 999),
            Instant.ofEpochSecond(-1, 1_500),
            Instant.parse("0001-01-01T00:00:00Z"),
            Instant.parse("1582-10-10T12:00:00Z"),
            Instant.parse("9999-12-31T23:59:59.999999999Z"));
    private static final List<LocalDate> DAYS = Arrays.asList(
            null,
            LocalDate.MIN,
            LocalDate.MAX,
            LocalDate.EPOCH,
            LocalDate.of(1, 1, 1),
            LocalDate.of(1582, 10, 10),
            LocalDate.of(9999, 12, 31));
    private static final List<UUID> IDS =
            Arrays.asList(null, new UUID(0, 0), new UUID(-1, 0), new UUID(0, -1), new UUID(1, 1));
    private static final List<Item.Size> SIZES = Arrays.asList(null, Item.Size.SMALL, Item.Size.LARGE);
    private static final List<Boolean> FLAGS = Arrays.asList(null, true, false);

    private static final List<UnaryOperator<ItemRef.Query>> ORDERS = List.of(
            query -> query,
            ItemRef.Query::orderByText,
            ItemRef.Query::orderByTextDescending,
            ItemRef.Query::orderBySmall,
            ItemRef.Query::orderByLargeDescending,
            ItemRef.Query::orderByReal,
            ItemRef.Query::orderByRealDescending,
            ItemRef.Query::orderByPrice,
            ItemRef.Query::orderByPriceDescending,
            ItemRef.Query::orderByTime,
            ItemRef.Query::orderByDayDescending,
            ItemRef.Query::orderById,
            ItemRef.Query::orderBySize,
            ItemRef.Query::orderByFlagDescending);

    private static <T> T any(List<T> values, SplittableRandom random) {
        return values.get(random.nextInt(values.size()));
    }

    private static <T> T nonNull(List<T> values, SplittableRandom random) {
        return any(values.stream().filter(Objects::nonNull).toList(), random);
    }

    private static Item.Row row(SplittableRandom random) {
        return new Item.Row(
                any(TEXTS, random),
                any(INTS, random),
                any(LONGS, random),
                any(REALS, random),
                any(PRICES, random),
                any(TIMES, random),
                any(DAYS, random),
                any(IDS, random),
                any(SIZES, random),
                any(FLAGS, random),
                any(TEXTS, random));
    }

    private static ItemRef.Query query(ActorSystem system, long seed) {
        var random = new SplittableRandom(seed);
        var query = any(ORDERS, random).apply(ItemRef.view(system));
        for (int left = random.nextInt(3); left > 0; left--) {
            query = switch (random.nextInt(15)) {
                case 0 -> query.text(any(TEXTS, random));
                case 1 -> query.textGreaterThan(nonNull(TEXTS, random));
                case 2 -> query.textIn(List.of(nonNull(TEXTS, random), nonNull(TEXTS, random)));
                case 3 -> query.smallAtMost(nonNull(INTS, random));
                case 4 -> query.largeAtLeast(any(LONGS, random));
                case 5 -> query.realLessThan(nonNull(REALS, random));
                case 6 -> query.real(any(REALS, random));
                case 7 -> query.price(any(PRICES, random));
                case 8 -> query.priceAtLeast(nonNull(PRICES, random));
                case 9 -> query.timeAfter(nonNull(TIMES, random));
                case 10 -> query.dayOnOrBefore(nonNull(DAYS, random));
                case 11 -> query.id(any(IDS, random));
                case 12 -> query.size(any(SIZES, random));
                case 13 -> query.sizeIn(random.nextBoolean() ? List.of() : List.of(Item.Size.values()));
                default -> query.flag(any(FLAGS, random));
            };
        }
        return query;
    }

    private static void change(List<ActorSystem> systems, SplittableRandom random) {
        var name = nonNull(TEXTS, random) + random.nextInt(3);
        int choice = random.nextInt(8);
        var row = choice == 0 ? null : row(random);
        for (var system : systems) {
            if (choice == 1) {
                ItemRef.of(system, name).ask(new Item.Delete());
            } else {
                ItemRef.of(system, name).ask(new Item.Put(row));
            }
        }
    }

    private static List<String> describe(Page<Listed<ItemRef, Item.Row>> page) {
        return page.items().stream()
                .map(each -> each.ref().path().replace("shared:", "") + " " + each.row())
                .toList();
    }

    @Test
    void allJournalsGiveEqualPagesWhileRowsChange(@TempDir Path directory) {
        try (var postgres = TestSchema.create().start();
                var memory = ActorSystem.builder().journal(new MemoryJournal()).build();
                var file =
                        ActorSystem.builder().journal(FileJournal.at(directory)).build();
                var cluster = DevelopmentCluster.startWithSharedJournal(1, new SharedMemoryJournal())) {
            List<ActorSystem> systems = List.of(postgres, memory, file, cluster.node(0));
            Seeds.forEach(Depth.of(60, 100, 5_000), seed -> {
                var random = new SplittableRandom(seed);
                int size = 1 + random.nextInt(12);
                var tokens = new ArrayList<>(List.of("", "", "", ""));
                do {
                    change(systems, random);
                    var pages = IntStream.range(0, systems.size())
                            .mapToObj(at -> query(systems.get(at), seed).page(size, tokens.get(at)))
                            .toList();
                    assertThat(pages).allSatisfy(each -> {
                        assertThat(describe(each)).isEqualTo(describe(pages.getFirst()));
                        assertThat(each.isLast()).isEqualTo(pages.getFirst().isLast());
                    });
                    IntStream.range(0, systems.size())
                            .forEach(at -> tokens.set(at, pages.get(at).next()));
                } while (!tokens.getFirst().isEmpty());
                assertThat(systems)
                        .extracting(each -> query(each, seed).count())
                        .containsOnly(query(postgres, seed).stream().count());
            });
        }
    }

    @Test
    void pagingSkipsNoUnchangedRowAndAQuerySeesEachAcknowledgedChange() throws Exception {
        try (var system = TestSchema.create().start();
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var stable = IntStream.range(0, 40)
                    .mapToObj(each -> Item.Row.of("stable", each))
                    .toList();
            stable.forEach(each -> ItemRef.of(system, "s" + each.large()).ask(new Item.Put(each)));
            var writers = IntStream.range(0, 4)
                    .mapToObj(writer -> threads.submit(() -> {
                        for (long step = 0; step < 80; step++) {
                            var row = Item.Row.of("writer" + writer, step * 7 % 40);
                            ItemRef.of(system, "w" + writer).ask(new Item.Put(row));
                            assertThat(ItemRef.view(system).text(row.text()).stream()
                                            .map(Listed::row))
                                    .containsExactly(row);
                        }
                    }))
                    .toList();
            do {
                var seen = new ArrayList<Item.Row>();
                var token = "";
                do {
                    var page = ItemRef.view(system).orderByLarge().page(3, token);
                    seen.addAll(page.map(Listed::row).items());
                    token = page.next();
                } while (!token.isEmpty());
                assertThat(seen)
                        .filteredOn(each -> each.text().equals("stable"))
                        .isEqualTo(stable);
            } while (!writers.stream().allMatch(Future::isDone));
            for (var each : writers) {
                each.get();
            }
        }
    }
}

package dev.casty.benchmarks.repair;

import dev.casty.ActorSystem;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.inspect.EffectFilter;
import dev.casty.inspect.EffectReport.Status;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Fills a database with passivated shops, by copying the rows of two real ones. */
final class StoredShops {
    static final EffectFilter DEAD = EffectFilter.all().withStatus(Status.DEAD_LETTER);

    private static final String PREFIX = "shared:/outlet-";
    private static final int BATCH_SIZE = 50_000;

    /** Gives each copy a delivery sequence of its own, or the receiver would take its message for a duplicate. */
    private static final String WITH_OWN_SEQUENCE =
            "decode(replace(encode(%s, 'hex'), lpad(?, 16, '0'), '4' || left(md5(copy.key), 15)), 'hex')";

    private static final String ACTORS = """
        INSERT INTO casty_actor (key, range, sequence, changed_at, wake_at, tail_entries, tail_snapshot, tail)
        SELECT copy.key, copy.range, sequence, changed_at, wake_at, tail_entries, tail_snapshot, %s
        FROM unnest(?::text[], ?::integer[]) AS copy (key, range), casty_actor WHERE casty_actor.key = ?
        """.formatted(WITH_OWN_SEQUENCE.formatted("tail"));

    private static final String ENTRIES = """
        INSERT INTO casty_entry
        SELECT copy.key, sequence, piece, piece_total, snapshot, entries, %s
        FROM unnest(?::text[]) AS copy (key), casty_entry WHERE casty_entry.key = ?
        """.formatted(WITH_OWN_SEQUENCE.formatted("payload"));

    private StoredShops() {}

    /** Stores shop 0 with a reminder and shop 1 with a dead letter, and returns the id of that letter's sequence. */
    static String createOriginals(ActorSystem system) throws InterruptedException {
        ShopRef.of(system, 0).ask(new Shop.Remind());
        ShopRef.of(system, 1).ask(new Shop.Sell());
        var operations = system.inspector().operations();
        while (operations.effects(DEAD, "", 1).join().found() == 0) {
            Thread.sleep(100);
        }
        var id = operations.effects(DEAD, "", 1).join().effects().getFirst().id();
        return id.substring(0, id.indexOf('-'));
    }

    static void copy(String url, int original, int from, int to, String sequence) throws SQLException {
        try (var connection = DriverManager.getConnection(url);
                var actors = connection.prepareStatement(ACTORS);
                var entries = connection.prepareStatement(ENTRIES);
                var vacuum = connection.prepareStatement("VACUUM ANALYZE")) {
            for (int first = from; first < to; first += BATCH_SIZE) {
                var keys = IntStream.range(first, Math.min(to, first + BATCH_SIZE))
                        .mapToObj(each -> PREFIX + each)
                        .toArray(String[]::new);
                var ranges = Stream.of(keys)
                        .mapToInt(each -> ShardedName.parse(each).shard().range())
                        .toArray();
                execute(actors, sequence, keys, ranges, PREFIX + original);
                execute(entries, sequence, keys, PREFIX + original);
            }
            vacuum.execute();
        }
    }

    private static void execute(PreparedStatement statement, Object... parameters) throws SQLException {
        for (int index = 0; index < parameters.length; index++) {
            statement.setObject(index + 1, parameters[index]);
        }
        statement.execute();
    }
}

package casty.samples.auction;

import dev.casty.annotation.*;
import org.springframework.jdbc.core.JdbcTemplate;

/** Writes an auction's events to SQL tables. An event may be repeated, so every statement is idempotent. */
@Actor
@Keyed("catalog")
final class Catalog {
    private final String id;
    private final JdbcTemplate db;

    Catalog(String id, @Provided JdbcTemplate db) {
        this.id = id;
        this.db = db;
    }

    @On
    void write(Auction.Event event) {
        switch (event) {
            case Auction.Opened(var title) ->
                db.update("INSERT INTO auction (id, title) VALUES (?, ?) ON CONFLICT DO NOTHING", id, title);
            case Auction.Accepted(var number, var bidder, var cents, var endsAt) ->
                db.update("INSERT INTO bid VALUES (?, ?, ?, ?) ON CONFLICT DO NOTHING", id, number, bidder, cents);
            case Auction.Closed() -> db.update("UPDATE auction SET closed = true WHERE id = ?", id);
        }
    }
}

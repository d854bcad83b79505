package dev.casty.tests.readmodels;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Emits;
import dev.casty.annotation.EventLog;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.stream.EventPosition;
import java.util.ArrayList;
import java.util.List;

/** Logs the texts that it gets, and keeps few of them for readers. */
@Actor
@Durable
@Keyed("rm.ticker")
@Emits(value = Ticker.Tick.class, keep = Ticker.KEEP)
@EventLog
final class Ticker {
    static final int KEEP = 20;

    enum Ending {
        RETURN,
        FAIL,
        ERASE,
        DELETE
    }

    record Tick(String text) {}

    record Publish(List<String> texts, Ending ending) {}

    long published;

    Ticker(String name) {}

    @On
    List<EventPosition> publish(Publish publish, TickerContext ctx) {
        var positions = new ArrayList<EventPosition>();
        for (var text : publish.texts()) {
            published++;
            ctx.emit(new Tick(text));
            positions.add(ctx.position());
        }
        switch (publish.ending()) {
            case RETURN -> {}
            case FAIL -> throw new IllegalStateException("the tape has run out");
            case ERASE -> ctx.erase();
            case DELETE -> ctx.deleteState();
        }
        return positions;
    }
}

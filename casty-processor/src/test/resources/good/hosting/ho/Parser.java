package ho;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import dev.casty.pool.Pool;

/** A pool whose messages are records, and whose workers have mutable fields. */
@Actor
@Pool(name = "parsers", size = 1, queue = 10)
final class Parser {
    record Append(String text) {}

    record Text() {}

    private final StringBuilder buffer = new StringBuilder();

    @On
    void append(Append job) {
        buffer.append(job.text());
    }

    @On
    String text(Text job) {
        return buffer.toString();
    }
}

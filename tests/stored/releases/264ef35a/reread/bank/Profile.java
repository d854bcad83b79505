package bank;

import dev.casty.annotation.*;

/** The later version, which has two more fields and one more component than that in {@code src}. */
@Actor
@Durable
@Keyed("profile")
@RequestRetention(time = "62000d")
public final class Profile {
    public record Fill() {}

    public record Note(String text) {}

    public record Forget() {}

    public record Read() {}

    record Price(long cents, String currency) {}

    String note = "";
    Price price;
    long points;

    @Sensitive
    String phone;

    Profile(String name) {}

    @On
    String fill(Fill order) {
        price = new Price(500, "EUR");
        points = 70;
        phone = "555-0100";
        return phone;
    }

    @On
    int note(Note order) {
        note = order.text();
        return note.length();
    }

    @On
    boolean forget(Forget order, ProfileContext ctx) {
        phone = null;
        ctx.erase();
        return true;
    }

    @On
    String read(Read query) {
        return note + " " + price.cents() + " " + price.currency() + " " + points + " " + phone;
    }
}

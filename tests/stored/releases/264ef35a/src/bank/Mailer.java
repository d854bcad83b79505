package bank;

import dev.casty.annotation.*;

/** An external service. The writing process had a much lower limit. */
@Actor
@Keyed("mailer")
public final class Mailer {
    public record Mail() {}

    private final int number;
    private final World world;

    Mailer(int number, @Provided World world) {
        this.number = number;
        this.world = world;
    }

    @On
    @Limit(name = "mail", starts = 10_000)
    void mail(Mail order) {
        world.add("letters", "" + number);
    }
}

package dev.casty.tests.telemetry.other;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import dev.casty.annotation.Prefix;

/** An actor that has the same simple name as another one. */
@Actor
@Prefix("OtherBuyer")
public final class Buyer {
    public record Complain() {}

    @On
    void complain(Complain order) {}
}

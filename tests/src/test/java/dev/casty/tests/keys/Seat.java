package dev.casty.tests.keys;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.StableName;
import java.util.UUID;

/** A durable actor whose key has every kind of part. */
@Actor
@Durable
@Keyed("seat")
final class Seat {
    enum Cabin {
        @StableName("y/economy")
        ECONOMY,
        FIRST
    }

    record Flight(String airline, UUID id) {}

    record Place(Cabin cabin, short row) {}

    record Key(Flight flight, Place place, Long system) {}

    record Book() {}

    private final transient Key key;
    boolean isBooked;

    Seat(Flight flight, Place place, Long system) {
        key = new Key(flight, place, system);
    }

    @On
    Key book(Book order) {
        isBooked = true;
        return key;
    }
}

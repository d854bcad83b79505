package dev.casty.tests.role;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Provided;

/** A non-durable actor without a role. */
@Actor(methods = true)
@Keyed("cache")
final class Cache {
    private final Host host;

    Cache(String id, @Provided Host host) {
        this.host = host;
        host.started(Cache.class);
    }

    @On
    int node() {
        return host.number();
    }
}

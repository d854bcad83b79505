package dev.casty.tests.role;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Provided;

/** An actor with a role. */
@Actor(methods = true, role = "gpu")
@Keyed("renderer")
final class Renderer {

    private final Host host;

    Renderer(String scene, @Provided Host host) {
        this.host = host;
        host.started(Renderer.class);
    }

    @On
    int render() {
        return host.number();
    }
}

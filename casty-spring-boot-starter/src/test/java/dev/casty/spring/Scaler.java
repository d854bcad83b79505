package dev.casty.spring;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import dev.casty.pool.Pool;

@Actor(methods = true)
@Pool(name = "scalers", size = 2)
final class Scaler {
    @On
    int halve(int width) {
        return width / 2;
    }
}

package ho;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import dev.casty.pool.Pool;

/** A public pool whose messages are operations. */
@Actor(methods = true)
@Pool(name = "thumbnails", size = 8)
public final class Thumbnails {
    @On
    public int halve(int width) {
        return width / 2;
    }
}

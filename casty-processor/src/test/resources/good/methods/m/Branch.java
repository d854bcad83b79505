package m;

import dev.casty.annotation.Actor;

/** Inherits operations, which keep their meaning. */
@Actor
final class Branch extends Bank {
    @Override
    int settle() {
        return -1;
    }
}

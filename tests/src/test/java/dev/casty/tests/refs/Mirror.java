package dev.casty.tests.refs;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import java.util.HashSet;
import java.util.Set;

/** Returns its own ref, and stores the refs that it is shown. */
@Actor
@Durable
final class Mirror {
    record Look() {}

    record Show(MirrorRef face) {}

    record Hide(MirrorRef face) {}

    Set<MirrorRef> faces = new HashSet<>();

    @On
    MirrorRef look(Look look, MirrorContext ctx) {
        return ctx.self();
    }

    @On
    int show(Show shown) {
        faces.add(shown.face());
        return faces.size();
    }

    @On
    int hide(Hide hidden) {
        faces.remove(hidden.face());
        return faces.size();
    }
}

package m;

import dev.casty.Recipient;
import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import java.util.ArrayList;
import java.util.List;

/** Its records need those of {@link Till}, and the other way around. */
@Actor(methods = true)
final class Bank {
    private final List<Runnable> pending = new ArrayList<>();

    @On
    void charge(int cents, Recipient<TillOp.Paid> payer) {
        pending.add(() -> payer.send(new TillOp.Paid(cents)));
    }

    @On
    int settle() {
        pending.forEach(Runnable::run);
        return pending.size();
    }
}

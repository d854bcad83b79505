package bank;

import dev.casty.ActorSystem;
import dev.casty.spring.TransactionalOutbox;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
class Registration {
    private final Bookings bookings;
    private final ActorSystem system;
    private final TransactionalOutbox outbox;

    Registration(Bookings bookings, ActorSystem system, TransactionalOutbox outbox) {
        this.bookings = bookings;
        this.system = system;
        this.outbox = outbox;
    }

    // region register
    @Transactional
    public void register(String user, int bonus) {
        bookings.save(new Booking(user, bonus));
        outbox.deliverTo(WalletRef.of(system, user)).send(new Wallet.Credit(bonus));
    }
    // endregion register
}

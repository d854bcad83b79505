package casty.samples.sagas;

import dev.casty.saga.StepId;
import dev.casty.saga.StepRefusedException;

/** Stands for three external services. A real client would send the id as its idempotency key. */
final class Agencies {
    String book(StepId id, String city) {
        if (id.step().equals("car") && city.equals("Venice")) {
            throw new StepRefusedException("there are no roads");
        }
        IO.println("booked " + id);
        return id.step() + " in " + city;
    }

    void cancel(StepId id) {
        IO.println("canceled " + id);
    }
}

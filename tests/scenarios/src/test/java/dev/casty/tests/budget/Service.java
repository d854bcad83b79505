package dev.casty.tests.budget;

import java.util.ArrayList;
import java.util.List;

/** An external service, which records its calls. */
final class Service {
    final List<Integer> attempted = new ArrayList<>();
    final List<Integer> served = new ArrayList<>();
    boolean isDown = true;
    String problem = "the service is down";

    void call(int number) {
        attempted.add(number);
        if (isDown) {
            throw new IllegalStateException(problem);
        }
        served.add(number);
    }
}

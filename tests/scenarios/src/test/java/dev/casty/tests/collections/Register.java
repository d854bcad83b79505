package dev.casty.tests.collections;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Moves collection objects between its fields. */
@Actor(refusals = Shelf.Refusal.class)
@Durable
final class Register {
    record Sale(int cents, List<String> notes) {}

    record Act(List<Integer> operations, boolean refuses) {}

    static final int OPERATIONS = 7;

    List<Sale> open = new ArrayList<>();
    List<Sale> closed = new ArrayList<>();
    Map<Integer, List<Sale>> days = new LinkedHashMap<>();

    @On
    String act(Act act) {
        act.operations().forEach(this::apply);
        if (act.refuses()) {
            throw new Shelf.Refusal();
        }
        return open + " " + closed + " " + days;
    }

    private void apply(int operation) {
        var before = open;
        switch (operation) {
            case 0 -> open.add(new Sale(open.size(), List.of("x".repeat(300))));
            case 1 -> open.add(new Sale(open.size(), new ArrayList<>()));
            case 2 -> {
                open = closed;
                closed = before;
            }
            case 3 -> {
                open = new ArrayList<>();
                closed = before;
            }
            case 4 -> {
                open = new ArrayList<>();
                days.put(0, before);
            }
            case 5 -> open = days.isEmpty() ? open : days.remove(0);
            default -> closed.clear();
        }
    }
}

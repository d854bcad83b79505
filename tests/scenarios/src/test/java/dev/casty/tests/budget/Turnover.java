package dev.casty.tests.budget;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.Map;

/** Has small maps with strings as keys, which are encoded like records. */
@Actor
@Durable
@Keyed("budget.turnover")
final class Turnover {
    record Fill(int days, int currencies) {}

    Map<LocalDate, Map<String, Long>> cents = new HashMap<>();

    Turnover(int number) {}

    @On
    void fill(Fill order) {
        for (int day = 0; day < order.days(); day++) {
            var ofDay = new HashMap<String, Long>();
            for (int currency = 0; currency < order.currencies(); currency++) {
                ofDay.put("EU" + currency, 1_000L + day);
            }
            cents.put(LocalDate.ofEpochDay(day), ofDay);
        }
    }
}

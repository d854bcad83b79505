package dev.casty.tests.readmodels;

import dev.casty.annotation.Ignores;
import dev.casty.annotation.On;
import dev.casty.annotation.OnRebuild;
import dev.casty.annotation.Projection;
import dev.casty.stream.Logged;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Stands for a table that all nodes of a simulation share. */
@Projection(value = "sales", of = Till.class, partitions = 3)
@Ignores(Till.Closed.class)
final class SalesInMemory {
    final Map<String, List<Long>> serials = new TreeMap<>();
    long failingSerial;

    @On
    void sold(Logged<Till.Sold> sold) {
        if (sold.event().serial() == failingSerial) {
            throw new IllegalStateException("no such product");
        }
        serials.computeIfAbsent(sold.key(), _ -> new ArrayList<>())
                .add(sold.event().serial());
    }

    @OnRebuild
    void clear() {
        serials.clear();
    }
}

package dev.casty.tests.replicas;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Has a state of any size, which it creates itself so that its messages stay small. */
@Actor
@Durable
final class Archive {
    private static final int PAGE_BYTES = 1_000;

    record Page(String text, List<Integer> marks) {}

    record Resize(int bytes) {}

    record Digest() {}

    record Where() {}

    Map<Integer, Page> pages = new LinkedHashMap<>();
    int written;

    @On
    int resize(Resize order) {
        int count = order.bytes() / PAGE_BYTES;
        pages.keySet().removeIf(number -> number >= count);
        while (pages.size() < count) {
            pages.put(pages.size(), new Page(++written + "x".repeat(PAGE_BYTES), List.of(written)));
        }
        return pages.hashCode();
    }

    @On
    int digest(Digest query) {
        return pages.hashCode();
    }

    @On
    long where(Where query) {
        return ProcessHandle.current().pid();
    }
}

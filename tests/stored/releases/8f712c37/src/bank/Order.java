package bank;

import java.util.List;

/**
 * Several actors store and send this record and its sealed type, so the processor generates one codec for all of them.
 */
public record Order(String id, List<Line> lines) {
    public sealed interface Line {}

    public record Item(String name, long cents) implements Line {}

    public record Discount(int percent) implements Line {}

    public static Order of(int number) {
        return new Order(
                "order " + number, List.of(new Item("tea " + number, 100L * number), new Discount(number % 7)));
    }
}

package dev.casty.tests.provided;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import dev.casty.annotation.Provided;
import java.util.List;
import java.util.function.Supplier;

/** Has two constructors that inject different parameterizations of one generic type. */
@Actor
final class Archive {
    record Size() {}

    private final int size;

    Archive(@Provided Supplier<List<String>> texts) {
        size = texts.get().size();
    }

    Archive(int more, @Provided Supplier<Integer> number) {
        size = number.get() + more;
    }

    @On
    int size(Size msg) {
        return size;
    }
}

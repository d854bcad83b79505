package dev.casty.tests.collections;

import dev.casty.ActorSystem;
import dev.casty.journal.FileJournal;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Generates and starts {@link Shelf} actors. It needs only the public API, so it also runs on a released version. */
final class Shelves {

    private Shelves() {}

    static String source(String name, ElementKind kind, List<Declaration> fields) {
        Function<IntFunction<String>, String> each =
                line -> IntStream.range(0, fields.size()).mapToObj(line).collect(Collectors.joining("\n"));
        return """
            import dev.casty.annotation.*;
            import dev.casty.tests.collections.ElementKind.*;
            import dev.casty.tests.collections.Shelf;
            import java.util.*;

            @Actor(refusals = Shelf.Refusal.class) @Durable @Supervised(maxRestarts = 1000)
            public final class %1$s implements Shelf {
                record Run(java.util.function.Function<Shelf, Object> handler) {}
                %2$s
                @On Object run(Run run) { return run.handler().apply(this); }
                public Object field(int number) { return switch (number) { %3$s default -> null; }; }
                public void copy(int number) { switch (number) { %4$s } }
                public static Client spawn(dev.casty.ActorSystem system, String name) {
                    var ref = system.actor(name, %1$sRef.spec());
                    return handler -> ref.ask(new Run(handler), java.time.Duration.ofMinutes(5));
                }
            }
            """.formatted(
                        name,
                        each.apply(n -> fields.get(n).field(kind, "items" + n)),
                        each.apply(n -> "case " + n + " -> items" + n + ";"),
                        each.apply(n -> "case " + n + " -> { " + fields.get(n).copy("items" + n) + " }"));
    }

    static Shelf.Client spawn(ClassLoader loader, String className, ActorSystem system, String name) {
        try {
            return (Shelf.Client) loader.loadClass(className)
                    .getMethod("spawn", ActorSystem.class, String.class)
                    .invoke(null, system, name);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the elements of a collection, or the values of a map. */
    @SuppressWarnings("unchecked")
    static Collection<Object> elements(Object field) {
        return field instanceof Map<?, ?> map ? (Collection<Object>) map.values() : (Collection<Object>) field;
    }

    @SuppressWarnings("unchecked")
    static void add(Object field, int key, Object element) {
        if (field instanceof Map<?, ?> map) {
            ((Map<Integer, Object>) map).put(key, element);
        } else {
            elements(field).add(element);
        }
    }

    /** Describes one of {@link Declaration#ALL}, in its order if that is defined. */
    static List<String> describe(Shelf shelf, int field) {
        var all = shelf.field(field) instanceof Map<?, ?> map ? map.entrySet() : elements(shelf.field(field));
        var texts = all.stream().map(each -> String.valueOf(each).replace("x", ""));
        return (Declaration.ALL.get(field).isOrdered() ? texts : texts.sorted()).toList();
    }

    /** Prints what this version of Casty recovers from a journal that has one actor for each kind and field. */
    public static void main(String[] args) {
        try (var system =
                ActorSystem.builder().journal(FileJournal.at(Path.of(args[0]))).build()) {
            for (var kind : ElementKind.values()) {
                IntStream.range(0, Declaration.ALL.size()).forEach(field -> {
                    var name = kind + "-" + field;
                    var shelf = spawn(Shelves.class.getClassLoader(), kind.name(), system, name);
                    System.out.println(name + " " + shelf.run(each -> describe(each, field)));
                });
            }
        }
    }
}

package dev.casty.tests.classes;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Features that declare a field and modify it directly. */
final class Fields {
    private static final List<Class<?>> IMPLEMENTATIONS = Stream.of(
                    Container.LISTS, Container.SETS, Container.QUEUES, Container.MAPS)
            .flatMap(List::stream)
            .toList();

    private Fields() {}

    /** Adds the state of a feature that is about something else, such as inheritance. */
    static void any(Part part) {
        if (part.oneIn(2)) {
            counter(part, "~");
        } else {
            var container = Container.usual(part);
            part.field(Place.INITIALIZER, container.type(), "items#", container.create());
            Operations.addTo(part, container, "items#");
        }
    }

    static void counter(Part part, String modifiers) {
        part.member(modifiers + "long total# = 7;");
        part.operations("total# += n", "total# = 0");
        part.show("total#");
    }

    static void scalar(Part part) {
        counter(part, "~");
        var element = Element.any(part);
        part.member("~" + element.type() + " value#;");
        part.operations("value# = " + element.value() + ";", "value# = null;");
        if (element.isMutable()) {
            part.operations("var e = value#; if (e != null) { " + element.mutation() + " }");
        }
        part.show("value#");
    }

    static void collection(Part part, List<Class<?>> implementations) {
        var place = Place.early(part);
        var container = Container.choose(part, implementations);
        part.field(place, place.modifier(part) + container.type(), "items#", container.create());
        Operations.addTo(part, container, "items#");
    }

    static void initialContents(Part part) {
        var place = Place.early(part);
        var container = Container.choose(part, IMPLEMENTATIONS);
        var type = place.modifier(part) + container.type();
        part.field(place, type, "items#", container.create(), container.fill("items#"));
        part.operations("items#.clear();");
        Operations.addTo(part, container, "items#");
    }

    static void lateInitializer(Part part) {
        var place = Place.choose(part, Place.ON_START, Place.HANDLER);
        var container = Container.choose(part, IMPLEMENTATIONS);
        if (place == Place.ON_START && part.oneIn(2)) {
            part.field(place, container.type(), "items#", container.create(), container.fill("items#"));
        } else {
            part.field(place, container.type(), "items#", container.create());
        }
        Operations.addTo(part, container, "items#");
    }

    /** Modifies the first element through a reference that an earlier handler has taken, if it has taken one. */
    static void oldReference(Part part) {
        var shape =
                Container.choose(part, List.of(ArrayList.class, ArrayDeque.class, LinkedHashMap.class, TreeMap.class));
        var element = part.oneOf(Element.MUTABLE).declareIn(part);
        var container = new Container(shape.declared(), shape.implementation(), shape.key(), element);
        var elements = container.is(Map.class) ? "items#.values()" : "items#";
        part.field(Place.early(part), container.type(), "items#", container.create(), container.fill("items#"));
        part.member("private transient " + element.type() + " held#;");
        var mutation =
                "if (held# == null) held# = " + elements + ".iterator().next(); var e = held#; " + element.mutation();
        part.operations(
                mutation, mutation, container.add("items#") + (container.is(Map.class) ? " held# = null;" : ""));
        part.show(container.show("items#"));
    }

    static void reassigned(Part part) {
        if (part.variant("mutable", "mutable", "copy on write").equals("mutable")) {
            var container = Container.usual(part);
            part.field(Place.early(part), container.type(), "items#", container.create());
            part.operations("items# = " + container.create() + ";", "items# = " + container.create("items#") + ";");
            Operations.addTo(part, container, "items#");
            return;
        }
        var container = Container.usual(part);
        var type = container.is(Map.class) || container.is(Set.class)
                ? container.declared().getSimpleName()
                : "List";
        var declared = container.type().replaceFirst("\\w+", type);
        var copy = type.equals("List") ? "new ArrayList<>(items#)" : container.create("items#");
        part.field(Place.INITIALIZER, declared, "items#", type + ".of()");
        part.operations(
                declared + " copy = " + copy + "; " + container.add("copy") + " items# = Collections.unmodifiable"
                        + type + "(copy);",
                "if (n < 4) items# = Collections.empty" + type + "();");
        part.show(container.show("items#"));
    }

    static void array(Part part) {
        switch (part.variant("int[]", "byte[]", "String[]", "long[][]", "List<int[]>", "record with array")) {
            case "int[]" -> {
                part.member("~int[] items# = {1, 2, 3};");
                part.operations("items#[n % items#.length] += n", "items# = Arrays.copyOf(items#, n + 1);");
                part.show("Arrays.toString(items#)");
            }
            case "byte[]" -> {
                part.member("~byte[] items# = new byte[4];");
                part.operations("items#[n % 4] -= 100", "Arrays.fill(items#, (byte) n);");
                part.show("Arrays.toString(items#)");
            }
            case "String[]" -> {
                part.member("~String[] items# = {\"first\", null, null};");
                part.operations("items#[n % 3] = \"s\" + n", "items#[n % 3] = null");
                part.show("Arrays.toString(items#)");
            }
            case "long[][]" -> {
                part.member("~long[][] items# = new long[3][3];");
                part.operations("items#[n % 3][n / 3 % 3]++", "items#[n % 3] = new long[3];");
                part.show("Arrays.deepToString(items#)");
            }
            case "List<int[]>" -> {
                part.member("~List<int[]> items# = new ArrayList<>();");
                part.operations("items#.add(new int[] {n, 0})", "items#.forEach(each -> each[1] += n);");
                part.show("items#.stream().map(Arrays::toString).toList()");
            }
            default -> {
                part.member("~record Board#(int[] cells) {}");
                part.member("~Board# items# = new Board#(new int[4]);");
                part.operations("items#.cells()[n % 4]++", "items# = new Board#(new int[] {n, n, n, n});");
                part.show("Arrays.toString(items#.cells())");
            }
        }
    }
}

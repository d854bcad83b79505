package dev.casty.tests.classes;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Features that reach one collection through several references, or move it between fields. */
final class Aliases {
    private Aliases() {}

    static void sharedByFields(Part part) {
        var kind = part.variant("during construction", "in a handler", "field and map value");
        var container = Container.usual(part);
        var type = container.type();
        part.field(Place.INITIALIZER, type, "items#", container.create());
        Operations.addTo(part, container, "items#");
        switch (kind) {
            case "during construction" -> part.field(Place.early(part), type, "other#", "items#");
            case "in a handler" -> {
                part.field(Place.INITIALIZER, type, "other#", container.create());
                part.operations("other# = items#;");
            }
            default -> {
                part.member("~Map<Integer, " + type + "> other# = new TreeMap<>();");
                part.operations("items# = other#.computeIfAbsent(n % 2, k -> " + container.create() + ");");
                part.show("other#.values().stream().map(each -> " + container.show("each") + ").toList()");
                return;
            }
        }
        Operations.addTo(part, container, "other#");
    }

    static void transientAlias(Part part) {
        var kind = part.variant("alias of the field", "alias of the field", "field from the alias");
        boolean isReversed = kind.equals("field from the alias");
        var place = isReversed ? Place.early(part) : Place.choose(part, Place.values());
        var container = Container.usual(part);
        if (isReversed) {
            part.field(Place.INITIALIZER, "transient " + container.type(), "alias#", container.create());
            part.field(place, container.type(), "items#", "alias#");
        } else {
            declareItems(part, container);
            part.field(place, "transient " + container.type(), "alias#", "items#");
        }
        Operations.addTo(part, container, "items#");
        Operations.addTo(part, container, "alias#");
    }

    static void view(Part part) {
        var place = Place.choose(part, Place.INITIALIZER, Place.CONSTRUCTOR, Place.ON_START, Place.HANDLER);
        var modifier = part.variant("transient", "transient", "persisted").equals("transient") ? "transient " : "";
        var kind = part.variant("keySet", "values", "unmodifiableList", "reversed", "subList", "headMap");
        var container = switch (kind) {
            case "keySet", "values" -> Container.of(part, Map.class, LinkedHashMap.class);
            case "headMap" -> Container.of(part, NavigableMap.class, TreeMap.class);
            default -> Container.of(part, List.class, ArrayList.class);
        };
        var key = container.key();
        var element = container.element();
        if (kind.equals("subList")) {
            // A structural change of the list would invalidate the view, so the size is fixed.
            var type = Place.INITIALIZER.modifier(part) + container.type();
            part.field(Place.INITIALIZER, type, "items#", container.create(), container.fill("items#"));
            part.field(place, modifier + container.type(), "view#", "items#.subList(0, 2)");
            part.operations("items#.set(n % 3, " + element.value() + ")", "view#.set(n % 2, " + element.value() + ")");
            part.show("items#.toString()", "view#.toString()");
            return;
        }
        declareItems(part, container);
        Operations.addTo(part, container, "items#");
        switch (kind) {
            case "keySet" -> {
                part.field(place, modifier + "Set<" + key.type() + ">", "view#", "items#.keySet()");
                part.operations("view#.remove(" + key.value() + ")");
            }
            case "values" -> {
                part.field(place, modifier + "Collection<" + element.type() + ">", "view#", "items#.values()");
                part.operations("if (n < 4) view#.clear();");
            }
            case "unmodifiableList" ->
                part.field(place, modifier + container.type(), "view#", "Collections.unmodifiableList(items#)");
            case "reversed" -> {
                part.field(place, modifier + container.type(), "view#", "items#.reversed()");
                part.operations(container.add("view#"));
            }
            default -> {
                part.member("static " + key.type() + " limit#(int n) { return " + key.value() + "; }");
                part.field(place, modifier + container.type(), "view#", "items#.headMap(limit#(7), true)");
                part.operations("view#.pollFirstEntry()");
            }
        }
        part.show("view#.toString()");
    }

    static void local(Part part) {
        var container = Container.usual(part);
        part.field(Place.early(part), container.type(), "items#", container.create());
        part.operations(
                container.type() + " fresh = " + container.create() + "; items# = fresh; " + container.add("fresh"),
                "var current = items#; " + container.add("current"),
                "var old = items#; items# = " + container.create("old") + "; old.clear();",
                "var old = items#; items# = " + container.create() + "; " + container.add("old") + " items# = old;");
        Operations.addTo(part, container, "items#");
    }

    static void swap(Part part) {
        var container = twoFields(part);
        part.operations("var old = items#; items# = other#; other# = old;");
        part.operations("var old = items#; items# = other#; other# = old; " + container.add("old"));
    }

    static void move(Part part) {
        var container = twoFields(part);
        var renew = " items# = " + container.create() + ";";
        if (part.variant("to a field", "into a map").equals("to a field")) {
            part.operations("other# = items#;" + renew, container.add("items#") + " other# = items#;" + renew);
            return;
        }
        part.member("~Map<Integer, " + container.type() + "> archive# = new TreeMap<>();");
        part.operations(
                "archive#.put(n % 2, items#);" + renew,
                "if (archive#.containsKey(n % 2)) " + container.add("archive#.get(n % 2)"),
                "if (archive#.containsKey(n % 2)) other# = archive#.remove(n % 2);");
        part.show("archive#.values().stream().map(each -> " + container.show("each") + ").toList()");
    }

    /** Declares a collection that handlers never replace, so that a reference to it stays valid in a plain object. */
    static void declareItems(Part part, Container container) {
        var type = Place.INITIALIZER.modifier(part) + container.type();
        part.field(Place.INITIALIZER, type, "items#", container.create());
    }

    private static Container twoFields(Part part) {
        var container = Container.usual(part);
        for (var name : List.of("items#", "other#")) {
            part.field(Place.INITIALIZER, container.type(), name, container.create());
            part.operations(container.add(name));
            part.show(container.show(name));
        }
        part.operations(Operations.choose(part, container, "items#"));
        return container;
    }
}

package dev.casty.tests.editors.edits;

import java.util.List;
import java.util.Locale;

/** How the classes of an application are divided into modules and packages. */
enum Layout {
    UNNAMED_PACKAGE,
    ONE_MODULE,
    TWO_MODULES;

    private static final String LIBRARY = "library";
    private static final String APPLICATION = "application";

    static Layout of(long seed) {
        return List.of(UNNAMED_PACKAGE, TWO_MODULES, ONE_MODULE, TWO_MODULES).get(Math.floorMod(seed, 4));
    }

    /** Each module depends on those before it. */
    List<String> modules() {
        return this == TWO_MODULES ? List.of(LIBRARY, APPLICATION) : List.of(APPLICATION);
    }

    boolean isInLibrary(Place place) {
        return this == TWO_MODULES && place.isInLibrary();
    }

    String packageOf(Place place) {
        return this == UNNAMED_PACKAGE ? "" : "com.shop." + place.name().toLowerCase(Locale.ROOT);
    }

    /** Returns the path of a class's file in the workspace. */
    String pathOf(Declared type) {
        var folder = (packageOf(type.place) + ".").replaceFirst("^\\.", "").replace('.', '/');
        return (isInLibrary(type.place) ? LIBRARY : APPLICATION) + "/src/main/java/" + folder + type.name + ".java";
    }
}

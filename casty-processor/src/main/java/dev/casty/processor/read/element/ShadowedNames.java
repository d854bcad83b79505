package dev.casty.processor.read.element;

import java.util.Set;
import java.util.stream.Collectors;
import javax.lang.model.element.Element;
import javax.lang.model.util.Elements;

/** Finds the {@code java.lang} names used by generated code that a class in the user's package shadows. */
public final class ShadowedNames {
    private static final Set<String> USED = Set.of(
            "AssertionError",
            "Boolean",
            "Byte",
            "Character",
            "Class",
            "Deprecated",
            "Double",
            "Float",
            "IndexOutOfBoundsException",
            "Integer",
            "Long",
            "Object",
            "Override",
            "SafeVarargs",
            "Short",
            "String",
            "SuppressWarnings",
            "Throwable",
            "Void");

    private ShadowedNames() {}

    /** Looks up each name separately, because listing a package makes javac compile all sources in it. */
    public static Set<String> in(Elements elements, Element type) {
        var module = elements.getModuleOf(type);
        var packageName = elements.getPackageOf(type).getQualifiedName();
        return USED.stream()
                .filter(each -> elements.getTypeElement(module, packageName.isEmpty() ? each : packageName + "." + each)
                        != null)
                .collect(Collectors.toUnmodifiableSet());
    }
}

package dev.casty.processor.read.source;

import com.palantir.javapoet.ClassName;
import java.util.Map;
import java.util.TreeMap;
import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;

/** Records the classes outside the JDK and Casty that the readers look at, because the generated code depends on them. */
public final class InputLog {
    private Map<ClassName, Extent> inputs = new TreeMap<>();

    /** How much of a class's file matters. */
    public enum Extent {
        /** Only which classes it names and throws. */
        NAMES,
        WHOLE
    }

    public void add(Element element, Extent extent) {
        if (element instanceof TypeElement type) {
            var name = ClassName.get(type).topLevelClassName();
            if (!name.packageName().startsWith("java.") && !isCasty(name.packageName())) {
                inputs.merge(name, extent, (one, other) -> one == other ? one : Extent.WHOLE);
            }
        } else if (element.getEnclosingElement() != null) {
            add(element.getEnclosingElement(), extent);
        }
    }

    private static boolean isCasty(String packageName) {
        return packageName.equals("dev.casty") || packageName.startsWith("dev.casty.");
    }

    /** Returns the top-level classes that were added since the last call. */
    public Map<ClassName, Extent> take() {
        var taken = inputs;
        inputs = new TreeMap<>();
        return taken;
    }
}

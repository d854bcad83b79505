package dev.casty.lint;

import com.sun.source.tree.NewClassTree;
import com.sun.source.util.TreePath;
import dev.casty.lint.source.ActorClasses;
import dev.casty.lint.source.ClassIndex;
import dev.casty.lint.source.Names;
import dev.casty.lint.source.Syntax;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;

/** Warns about an actor that reads the system clock or sleeps, which a simulation with virtual time can't control. */
final class RealTimeCheck implements Check {
    private static final String CODE = "CASTY-0605";

    /** The methods by class. {@code System.nanoTime} is allowed, because its callers intend to measure real time. */
    private static final Map<String, Set<String>> CALLS = Map.of(
            "java.lang.System", Set.of("currentTimeMillis"),
            "java.lang.Thread", Set.of("sleep"),
            "java.time.Clock",
                    Set.of("systemUTC", "systemDefaultZone", "system", "tickMillis", "tickSeconds", "tickMinutes"),
            "java.time.InstantSource", Set.of("system"),
            "java.util.concurrent.TimeUnit", Set.of("sleep"));

    @Override
    public void check(ClassIndex index, TreePath actor, Warnings warnings) {
        for (var call : ActorClasses.ownCode(index.trees(), actor)) {
            if ((call.getLeaf() instanceof NewClassTree
                            || !Syntax.methodName(call).isEmpty())
                    && index.trees().getElement(call) instanceof ExecutableElement method
                    && method.getEnclosingElement() instanceof TypeElement owner
                    && usesRealTime(owner, method)) {
                var name = method.getKind() == ElementKind.CONSTRUCTOR
                        ? "new " + owner.getSimpleName() + "()"
                        : owner.getSimpleName() + "." + method.getSimpleName() + "(...)";
                var help = method.getSimpleName().contentEquals("sleep")
                        ? "use ctx.schedule(...) to send the actor a message after the delay"
                        : "read the time from ctx.clock(), which a simulation controls";
                warnings.print(CODE, call, name + " bypasses virtual time", List.of(help));
            }
        }
    }

    private static boolean usesRealTime(TypeElement owner, ExecutableElement method) {
        var name = method.getSimpleName().toString();
        var type = owner.getQualifiedName().toString();
        if (method.getKind() == ElementKind.CONSTRUCTOR) {
            return type.equals("java.util.Date") && method.getParameters().isEmpty();
        }
        if (name.equals("now") && type.startsWith("java.time.")) {
            return method.getParameters().stream().noneMatch(each -> Names.is(each.asType(), "java.time.Clock"));
        }
        return CALLS.getOrDefault(type, Set.of()).contains(name);
    }
}

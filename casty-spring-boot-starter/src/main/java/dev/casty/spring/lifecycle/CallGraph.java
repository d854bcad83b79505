package dev.casty.spring.lifecycle;

import dev.casty.ActorRef;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.util.ClassUtils;

/**
 * Follows the calls of a bean's methods through their bytecode, to find out whether they may reach an actor. The answer
 * is yes whenever the code can't be read, or may run code that this class can't see.
 */
final class CallGraph {
    private static final int MAX_METHODS = 2_000;
    private static final int NOT_OVERRIDABLE = Modifier.FINAL | Modifier.PRIVATE | Modifier.STATIC;
    private static final String CONSTRUCTOR = "<init>";

    /** Takes the place of a method's name if a value of that class is read from a field. */
    private static final String FIELD_VALUE = "<field>";

    /** Casty's API, and the library classes that run or await other code. */
    private static final Pattern MAY_REACH_ACTORS = Pattern.compile(
            "dev\\.casty\\.(\\w+|(cluster|postgres|query|stream|inspect)\\.\\w+|spring\\.TransactionalOutbox)"
                    + "|java\\.lang\\.(Runnable|Thread.*|AutoCloseable|reflect\\..*|invoke\\..*)|java\\.io\\.Closeable"
                    + "|java\\.util\\.(function\\..*|concurrent\\.(?!atomic|locks|Concurrent|CopyOnWrite|TimeUnit).*)"
                    + "|org\\.springframework\\.(context|beans|scheduling|core\\.task|aop)\\..*");

    private static final Pattern LIBRARY =
            Pattern.compile("(javax?|jakarta|org\\.(springframework|slf4j|apache\\.commons\\.logging))\\..*");

    /** The library classes that hold no callbacks, unlike a stream or a list of listeners. */
    private static final Pattern PLAIN_VALUES =
            Pattern.compile("java\\.lang\\.(String\\w*|Boolean|Integer|Long|Double)|java\\.(math|time)\\..*"
                    + "|java\\.util\\.(concurrent\\.)?\\w*(Collection|List|Map|Set|Queue|Deque|Locale|UUID|TimeUnit)|java\\.util\\.concurrent\\.(atomic|locks)\\..*"
                    + "|java\\.io\\.(File|PrintStream)|java\\.nio\\.(file\\.(Path|Standard\\w+)|charset\\..*)|javax\\.sql\\.DataSource|.*\\.Log(ger)?"
                    + "|org\\.springframework\\.\\S+(Template|Client)");

    /** All beans, because a call may be dispatched to any of them. */
    private final List<Class<?>> beanClasses;

    private record Call(Class<?> owner, String name) {}

    private record Reference(ClassDesc owner, String name) {}

    CallGraph(List<Class<?>> beanClasses) {
        this.beanClasses = beanClasses;
    }

    /** Returns whether any of a class's methods with these names may call an actor. */
    boolean mayReachActors(Class<?> type, Collection<String> methods) {
        var seen = new HashSet<Call>();
        var next = new ArrayDeque<Call>();
        methods.forEach(each -> next.add(new Call(type, each)));
        try {
            while (!next.isEmpty()) {
                var call = next.remove();
                if (seen.add(call) && (seen.size() > MAX_METHODS || !follow(call, next))) {
                    return true;
                }
            }
            return false;
        } catch (IOException | ClassNotFoundException | LinkageError | IllegalArgumentException unreadable) {
            return true;
        }
    }

    /** Adds the calls that a method makes, or returns false if it may reach an actor. */
    private boolean follow(Call call, Collection<Call> next) throws IOException, ClassNotFoundException {
        var owner = call.owner();
        if (ActorRef.class.isAssignableFrom(owner)
                || MAY_REACH_ACTORS.matcher(owner.getName()).matches()) {
            return false;
        } else if (call.name().equals(FIELD_VALUE)) {
            return LIBRARY.matcher(owner.getName()).matches()
                    ? PLAIN_VALUES.matcher(owner.getName()).matches()
                    : !isCallback(owner) || beanClasses.stream().anyMatch(owner::isAssignableFrom);
        } else if (owner.isArray() || LIBRARY.matcher(owner.getName()).matches()) {
            return true;
        }
        if (call.name().equals(CONSTRUCTOR)) {
            // A library may call any method of the new object, as it does for a callback.
            withSupertypes(owner)
                    .forEach(type -> Stream.of(type.getDeclaredMethods())
                            .forEach(each -> next.add(new Call(type, each.getName()))));
        }
        var implementations = beanClasses.stream()
                .filter(each -> each != owner && owner.isAssignableFrom(each))
                .toList();
        if (implementations.isEmpty() && !beanClasses.contains(owner) && isOverridable(call)) {
            return false;
        }
        implementations.forEach(each -> next.add(new Call(each, call.name())));
        for (var type : withSupertypes(owner)) {
            for (var each : referencesOf(type, call.name())) {
                next.add(new Call(load(each.owner(), type), each.name()));
            }
        }
        return true;
    }

    private static boolean isOverridable(Call call) {
        return !Modifier.isFinal(call.owner().getModifiers())
                && !call.owner().isAnonymousClass()
                && withSupertypes(call.owner()).stream()
                        .flatMap(each -> Stream.of(each.getDeclaredMethods()))
                        .anyMatch(each ->
                                each.getName().equals(call.name()) && (each.getModifiers() & NOT_OVERRIDABLE) == 0);
    }

    /** Whether a library could be given this value to call it. */
    private static boolean isCallback(Class<?> type) {
        return type.isInterface()
                && Stream.of(type.getMethods())
                                .filter(each -> Modifier.isAbstract(each.getModifiers()))
                                .count()
                        == 1;
    }

    private static List<Class<?>> withSupertypes(Class<?> type) {
        var all = new ArrayList<Class<?>>();
        for (Class<?> each = type; each != null; each = each.getSuperclass()) {
            all.add(each);
        }
        all.addAll(ClassUtils.getAllInterfacesForClassAsSet(type));
        all.removeIf(each -> LIBRARY.matcher(each.getName()).matches());
        return all;
    }

    /** Returns the methods that a class's own methods with a name call or refer to, including their lambdas. */
    private static Set<Reference> referencesOf(Class<?> type, String method) throws IOException {
        try (var file = type.getResourceAsStream(ClassUtils.getClassFileName(type))) {
            if (file == null) {
                throw new IOException(type + " has no class file");
            }
            return ClassFile.of().parse(file.readAllBytes()).methods().stream()
                    .filter(each -> each.methodName().equalsString(method))
                    .flatMap(each -> each.code().stream())
                    .flatMap(CodeModel::elementStream)
                    .flatMap(CallGraph::referencesOf)
                    .collect(Collectors.toSet());
        }
    }

    private static Stream<Reference> referencesOf(CodeElement element) {
        return switch (element) {
            case InvokeInstruction call ->
                Stream.of(new Reference(call.owner().asSymbol(), call.name().stringValue()));
            case FieldInstruction field
            when readsObject(field) -> Stream.of(new Reference(field.typeSymbol(), FIELD_VALUE));
            case InvokeDynamicInstruction site ->
                site.bootstrapArgs().stream()
                        .flatMap(each -> each instanceof DirectMethodHandleDesc target
                                ? Stream.of(new Reference(target.owner(), target.methodName()))
                                : Stream.empty());
            default -> Stream.empty();
        };
    }

    private static boolean readsObject(FieldInstruction field) {
        return (field.opcode() == Opcode.GETFIELD || field.opcode() == Opcode.GETSTATIC)
                && field.typeSymbol().isClassOrInterface();
    }

    private static Class<?> load(ClassDesc type, Class<?> user) throws ClassNotFoundException {
        var descriptor = type.descriptorString().replace('/', '.');
        return ClassUtils.forName(
                type.isArray() ? descriptor : descriptor.substring(1, descriptor.length() - 1), user.getClassLoader());
    }
}

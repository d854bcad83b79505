package dev.casty.testkit.nondeterminism;

import dev.casty.runtime.classfile.ClassFile;
import dev.casty.runtime.classfile.ClassFile.MethodRef;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * Scans an actor's bytecode for calls that a simulation can't control, such as the system clock, threads and I/O, and
 * suggests replacements. It covers the actor's class, its nested classes and its superclasses, and logs each class
 * once.
 */
public final class NondeterminismScanner {
    private static final String TIME = "reads the system clock: use ctx.clock() for virtual time";
    private static final String WAIT = "waits in real time: use ctx.schedule(...) for virtual time";
    private static final String THREAD =
            "uses other threads, which a simulation can't wait for: move the work to another actor";
    private static final String EXTERNAL_IO =
            "reaches an external system: move the call to an actor that a test can fake";
    private static final String RANDOMNESS = "is not controlled by the seed, so a failure may not be reproducible";

    private static final List<Rule> RULES = List.of(
            new Rule("java/time/\\w+\\.now\\(\\).*", TIME),
            new Rule("java/time/Clock\\.system.*", TIME),
            new Rule("java/lang/System\\.(currentTimeMillis|nanoTime)\\(.*", TIME),
            new Rule("java/util/Date\\.<init>\\(\\)V", TIME),
            new Rule("java/lang/Thread\\.sleep\\(.*|java/util/concurrent/TimeUnit\\.sleep\\(.*", WAIT),
            new Rule("java/lang/Thread\\.(start|startVirtualThread|ofVirtual|ofPlatform)\\(.*", THREAD),
            new Rule("java/util/concurrent/Executors\\..*|java/util/Timer\\.<init>\\(.*", THREAD),
            new Rule("java/util/concurrent/CompletableFuture\\.\\w+Async\\(.*", THREAD),
            new Rule("java/net/(Socket|http/HttpClient)\\.(<init>|connect|send|sendAsync)\\(.*", EXTERNAL_IO),
            new Rule("(java|javax)/sql/\\w+\\.getConnection\\(.*", EXTERNAL_IO),
            new Rule("java/util/UUID\\.randomUUID\\(.*|java/lang/Math\\.random\\(.*", RANDOMNESS),
            new Rule("java/util/concurrent/ThreadLocalRandom\\.current\\(.*", RANDOMNESS),
            new Rule("java/util/Random\\.<init>\\(\\)V|java/security/SecureRandom\\.<init>\\(.*", RANDOMNESS));

    private static final ClassValue<List<String>> CACHE = new ClassValue<>() {
        @Override
        protected List<String> computeValue(Class<?> type) {
            var found = find(type);
            found.forEach(
                    each -> LoggerFactory.getLogger(NondeterminismScanner.class).warn("{}", each));
            return found;
        }
    };

    private NondeterminismScanner() {}

    private record Rule(Pattern call, String advice) {
        Rule(String call, String advice) {
            this(Pattern.compile(call), advice);
        }
    }

    /** Returns a warning for each nondeterministic call in an actor's class. */
    public static List<String> scan(Class<?> actor) {
        return Objects.requireNonNull(CACHE.get(actor));
    }

    private static List<String> find(Class<?> actor) {
        var found = new ArrayList<String>();
        for (var type = actor; type != null && type.getClassLoader() != null; type = type.getSuperclass()) {
            Stream.concat(Stream.of(type), Stream.of(type.getDeclaredClasses()))
                    .flatMap(each -> ClassFile.of(each).stream())
                    .flatMap(ClassFile::calledMethods)
                    .distinct()
                    .forEach(call -> add(actor, call, found));
        }
        return List.copyOf(found);
    }

    private static void add(Class<?> actor, MethodRef call, List<String> found) {
        var text = call.owner() + "." + call.name() + call.descriptor();
        for (var rule : RULES) {
            if (rule.call().matcher(text).matches()) {
                var owner = call.owner().substring(call.owner().lastIndexOf('/') + 1);
                var called = call.name().equals("<init>") ? "new " + owner : owner + "." + call.name();
                found.add(actor.getSimpleName() + " calls " + called + "(...). That " + rule.advice() + ".");
                return;
            }
        }
    }
}

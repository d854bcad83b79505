package dev.casty.benchmarks.payments;

import dev.casty.benchmarks.fork.ForkedJvm;
import dev.casty.benchmarks.fork.RunningJvm;
import dev.casty.benchmarks.subject.ClassPaths;
import dev.casty.benchmarks.subject.Subject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Stream;

/**
 * A subject with a version of Casty and JVM options. Each variant gets its own JVM.
 *
 * @param id the subject's id, optionally with a label, as in {@code casty+release}
 */
record Variant(Subject subject, String id, List<String> jvmOptions) {
    private static final String RELEASE = "+release";
    private static final String AOT = "+aot";

    /** The newest defaults that the last release supports. */
    private static final String RELEASED_DEFAULTS = "-Acasty.defaults=3";

    /** Returns the selected variants, and writes the classes and jars that they need to {@code folder}. */
    static List<Variant> selected(PaymentOptions options, Path folder) throws IOException {
        var classPaths = new LinkedHashMap<String, String>();
        if (options.release() != null) {
            classPaths.put(
                    RELEASE, ClassPaths.of(PaymentsFork.class, options.release(), false, folder, RELEASED_DEFAULTS));
        }
        if (options.aot()) {
            classPaths.put(AOT, ClassPaths.of(PaymentsFork.class, null, true, folder));
        }
        var variants = new ArrayList<Variant>();
        for (var subject : options.subjects()) {
            var byId = new LinkedHashMap<String, List<String>>();
            byId.put(subject.id(), List.of());
            if (subject.hasActors()) {
                classPaths.forEach((label, path) -> byId.put(subject.id() + label, List.of("-cp", path)));
            }
            options.jvmOptions().keySet().stream()
                    .filter(id -> id.startsWith(subject.id() + "+") && !id.endsWith(RELEASE) && !id.endsWith(AOT))
                    .forEach(id -> byId.put(id, List.of()));
            byId.forEach((id, classPath) -> variants.add(new Variant(subject, id, classPath)
                    .with(options.jvmOptions().getOrDefault("all", List.of()))
                    .with(options.jvmOptions().getOrDefault(id, List.of()))));
        }
        for (var id : options.jvmOptions().keySet()) {
            if (!id.equals("all") && variants.stream().noneMatch(each -> each.id.equals(id))) {
                throw new IllegalArgumentException("--jvm must name a selected subject, but named " + id);
            }
        }
        return variants;
    }

    Variant with(List<String> moreOptions) {
        return new Variant(
                subject,
                id,
                Stream.concat(jvmOptions.stream(), moreOptions.stream()).toList());
    }

    boolean needsAotCache() {
        return id.endsWith(AOT);
    }

    String title() {
        return (subject == Subject.UPSERT ? "SQL in one round trip" : subject.title())
                + id.substring(subject.id().length()).replace("+", ", ");
    }

    RunningJvm fork(String purpose) throws IOException {
        var options = Stream.concat(Stream.of("-Xms3g", "-Xmx3g"), jvmOptions.stream())
                .toList();
        return new ForkedJvm(purpose + "-" + id, options, PaymentsFork.class, List.of(), Duration.ofMinutes(3)).start();
    }
}

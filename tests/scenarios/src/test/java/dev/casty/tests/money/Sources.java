package dev.casty.tests.money;

import dev.casty.ActorSystem;
import dev.casty.annotation.Actor;
import dev.casty.tests.fixtures.Compiled;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The source files of some programs in one form. The fixed parts are in the resource folder {@code money}. */
final class Sources {
    private static final String HEADER = template("header");

    private final Map<String, String> library = new TreeMap<>();
    private final Map<String, String> application = new TreeMap<>();
    private final Form form;

    Sources(List<Program> programs, Form form) {
        this.form = form;
        var handlers = new ArrayList<HandlerProgram>();
        var cases = new StringBuilder();
        for (var program : programs) {
            switch (program) {
                case HandlerProgram handler -> handlers.add(handler);
                case SagaProgram saga -> {
                    new SagaWriter(saga, form).write(this);
                    cases.append(request(saga, Client.Request.START, "\"order\""));
                    cases.append(request(saga, Client.Request.STATUS, "new GetStatus()"));
                    cases.append(saga.awaits() ? request(saga, Client.Request.APPROVE, "new Approval()") : "");
                }
            }
        }
        HandlerWriter.write(handlers, form, this);
        add("Office", template("Office"));
        add("GeneratedClient", template("GeneratedClient").formatted(cases));
        List.of(
                        "Account",
                        "Agent",
                        "Bookkeeper",
                        "Broker",
                        "Cashier",
                        "Gateway",
                        "Helper",
                        "Payout",
                        "Teller",
                        "Worker")
                .forEach(each -> addToLibrary(each, template(each)));
        addToLibrary("Approval", "record Approval() {}");
    }

    static String template(String name) {
        try (var in = Objects.requireNonNull(Sources.class.getResourceAsStream("/money/" + name + ".java.txt"), name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void add(String name, String declaration) {
        application.put(name + ".java", HEADER + declaration);
    }

    /** Adds a class that is compiled in advance if the form has a precompiled superclass. */
    void addToLibrary(String name, String declaration) {
        (form == Form.PRECOMPILED_SUPERCLASS ? library : application).put(name + ".java", HEADER + declaration);
    }

    Compiled compile(Path folder) {
        // The compiler looks for each name in all jars and modules, so it gets only those that the programs need.
        var classPath =
                folder + File.pathSeparator + classPathOf(Actor.class, ActorSystem.class, Nullable.class, World.class);
        String[] options = {"-cp", classPath, "--limit-modules=java.compiler", "-Xlint:none", "-implicit:none"};
        if (!library.isEmpty()) {
            Compiled.withCasty(folder, library, options).requireSuccess();
        }
        return form == Form.HIDDEN_BODIES
                ? Compiled.withHiddenBodies(folder, application, options)
                : Compiled.withCasty(folder, application, options);
    }

    /** Returns the jars or folders that contain the classes. */
    static String classPathOf(Class<?>... classes) {
        return Stream.of(classes)
                .map(each -> each.getProtectionDomain().getCodeSource().getLocation())
                .map(each -> Path.of(URI.create(each.toString())).toString())
                .collect(Collectors.joining(File.pathSeparator));
    }

    private static String request(SagaProgram saga, Client.Request request, String message) {
        return "case \"%1$s %2$s\" -> %1$sRef.of(system, \"1\").askAsync(%3$s);\n"
                .formatted(saga.name(), request, message);
    }
}

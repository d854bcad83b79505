package dev.casty.tests.releases;

import static java.util.stream.Collectors.joining;

import dev.casty.tests.releases.Program.Follower;
import dev.casty.tests.releases.Program.Type;
import dev.casty.tests.releases.Program.Variable;
import java.util.List;
import java.util.stream.Stream;

/** Writes a {@link Program} as the source of a {@link Release}. Its handlers log lines in the form of {@link Sighting}. */
record ProgramSource(Program program) {
    private static final String PROGRAM = """
        record Go(<Bank>Ref bank) {}
        record Report() {}

        @Actor @Durable @StateVersion(<version>) @Emits(value = <Account>.Event.class, to = {<followers>})
        <Account class>
            sealed interface Event { String text(); }
            <Line record> <Expire record> <Paid record> <Refunded record>
            java.util.List<<Line>> lines = new java.util.ArrayList<>();
            <fields>
            @On void go(Go order, <Account>Context ctx) {
                <assignments>
                lines.add(<Line>.sample());
                ctx.remind("expire", Duration.ofMinutes(1), <Expire>.sample());
                ctx.deliverTo(<Depot>Ref.of(ctx<Depot key>)).send(<Depot>.<Ship>.sample());
                ctx.emit(<Paid>.sample());
                ctx.emit(<Refunded>.sample());
                <call>
            }
            @On void expire(<Expire> message, <Account>Context ctx) { <Account log>message.text()); }
            @On void report(Report order, <Account>Context ctx) {
                <Account log>"state"<state>);
                for (var each : lines) <Account log>each.text());
            }
            <result handler>
        }

        @Actor @Durable <Depot class>
            <Ship record>
            @On void ship(<Ship> message, <Depot>Context ctx) { <Depot log>message.text()); }
        }

        @Actor <Bank class>
            <Charge record> <Receipt record>
            @On <Receipt> charge(<Charge> message, <Bank>Context ctx) {
                <Bank log>message.text());
                return <Receipt>.sample();
            }
        }

        @Actor @Durable @Keyed("till") @Emits(value = Till.Opened.class, to = {<followers of Till>}) final class Till {
            record Opened(int owner, int payee, int branch, int cents, int year) {}
            @On void open(Opened event, TillContext ctx) { ctx.emit(event); }
        }

        final class Main {
            static <Bank>Ref bank(Simulation simulation) { return <bank>; }
            static <Account>Ref account(Simulation simulation) { return <Account>Ref.of(simulation.system()<Account key>); }
            static void act(Simulation simulation) {
                account(simulation).ask(new Go(bank(simulation)));
                TillRef.of(simulation.system()).ask(new Till.Opened(901, 902, 903, 904, 905));
            }
            static void report(Simulation simulation, World world) {
                bank(simulation);
                account(simulation).ask(new Report());
                var reader = simulation.follow(account(simulation).events(EventPosition.START));
                simulation.advance(Duration.ofSeconds(1));
                reader.received().forEach(each -> world.log("reader - " + each.text()));
                reader.cancel();
                <unstash>
            }
        }
        """;

    private static final String RESULT_HANDLER = """
        @OnResult(<Bank>.class) void charged(<Bank>.<Charge> call, Result<<Bank>.<Receipt>> result, <Account>Context ctx) {
            <Account log>call.text());
            <Account log>((Result.Done<<Bank>.<Receipt>>) result).reply().text());
        }
        """;

    String text() {
        var emitter = program.emitter;
        var text = (PROGRAM + join(program.followers.stream().map(this::follower)))
                .replace("<result handler>", program.hasResultHandler ? RESULT_HANDLER : "")
                .replace(
                        "<call>",
                        program.hasResultHandler
                                ? "ctx.call(order.bank(), <Bank>.<Charge>.sample(), Duration.ofDays(1));"
                                : "")
                .replace(
                        "<bank>",
                        program.service.prefix.isEmpty()
                                ? "simulation.actor(\"bank\", <Bank>Ref.spec())"
                                : "<Bank>Ref.of(simulation.system())")
                .replace("<version>", String.valueOf(program.version))
                .replace("<followers>", classes(program.followers.stream().filter(each -> each.isListed)))
                .replace(
                        "<followers of Till>",
                        classes(program.followers.stream().filter(each -> each.followsTill)))
                .replace(
                        "<unstash>",
                        join(program.followers.stream()
                                .filter(each -> each.stashes)
                                .map(ProgramSource::unstash)))
                .replace("<fields>", join(emitter.variables.stream().map(each -> declaration(each) + ";")))
                .replace(
                        "<assignments>",
                        join(emitter.variables.stream().map(each -> each.name + " = " + value(each) + ";")))
                .replace("<state>", values(emitter.variables));
        for (var each : program.actors()) {
            text = text.replace("<" + each.id + " class>", actor(each))
                    .replace("<" + each.id + " key>", join(each.key.stream().map(part -> ", " + value(part))))
                    .replace("<" + each.id + " log>", "world.log(\"" + each.id + " \" + ctx.self().path() + \" \" + ")
                    .replace("<" + each.id + ">", each.name);
        }
        for (var each : program.records()) {
            text = text.replace("<" + each.id + " record>", record(each)).replace("<" + each.id + ">", each.name);
        }
        return text;
    }

    private String follower(Follower follower) {
        var handlers = follower.takesEmitted
                ? handler(follower, "Emitted<<Account>.Event>", "message.event().text()")
                : handler(follower, "<Account>.<Paid>", "message.text()")
                        + (follower.ignoresRefunds ? "" : handler(follower, "<Account>.<Refunded>", "message.text()"));
        return """
            @Actor %s %s <Self class>
                %s %s
                @On void report(Report order, <Self>Context ctx) { ctx.unstashAll(); }
            }
            """.formatted(
                        follower.isDurable ? "@Durable" : "",
                        follower.ignoresRefunds ? "@Ignores(<Account>.<Refunded>.class)" : "",
                        handlers,
                        follower.followsTill
                                ? handler(follower, "Emitted<Till.Opened>", "\"Opened 901=\" + message.event().owner()")
                                : "")
                .replace("<Self", "<" + follower.actor.id);
    }

    private static String handler(Follower follower, String type, String text) {
        return "@On void on%s(%s message, <Self>Context ctx) { %s <Self log>%s); }\n"
                .formatted(
                        type.replaceAll("\\W", ""),
                        type,
                        follower.stashes ? "if (world.isDown()) ctx.stash(); else" : "",
                        text);
    }

    private static String unstash(Follower follower) {
        return "<%s>Ref.all(simulation.system()).toList().forEach(each -> each.ask(new Report()));"
                .formatted(follower.actor.id);
    }

    private static String actor(Type actor) {
        return "%s %s %s final class %s { private final World world; %4$s(%s@Provided World world) { this.world = world; } %s"
                .formatted(
                        actor.prefix.isEmpty() ? "" : "@Keyed(\"" + actor.prefix + "\")",
                        actor.annotation,
                        dropped(actor),
                        actor.name,
                        join(actor.key.stream().map(each -> each.type + " " + each.name + ", ")),
                        actor.extraMembers);
    }

    private String record(Type type) {
        return """
            %s %s record %s(%s) %s {
                static %3$s sample() { return new %3$s(%s); }
                public String text() { return "%s"%s; }
            }
            """.formatted(
                        type.annotation,
                        dropped(type),
                        type.name,
                        type.variables.stream().map(ProgramSource::declaration).collect(joining(", ")),
                        type == program.payment || type == program.refund ? "implements Event" : "",
                        type.variables.stream().map(ProgramSource::value).collect(joining(", ")),
                        type.id,
                        values(type.variables));
    }

    private static String dropped(Type type) {
        return type.dropped.isEmpty() ? "" : type.dropped.stream().collect(joining("\", \"", "@Dropped({\"", "\"})"));
    }

    private static String classes(Stream<Follower> followers) {
        return followers.map(each -> each.actor.name + ".class").collect(joining(", "));
    }

    private static String declaration(Variable variable) {
        return variable.annotation + " " + variable.type + " " + variable.name;
    }

    private static String value(Variable variable) {
        return variable.type.equals("String") ? "\"" + variable.id + "\"" : String.valueOf(variable.id);
    }

    private static String values(List<Variable> variables) {
        return join(variables.stream().map(each -> " + \" " + each.id + "=\" + " + each.name));
    }

    private static String join(Stream<String> parts) {
        return parts.collect(joining(" "));
    }
}

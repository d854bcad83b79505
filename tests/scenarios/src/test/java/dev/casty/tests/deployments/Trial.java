package dev.casty.tests.deployments;

import dev.casty.AskException;
import dev.casty.inspect.EffectFilter;
import dev.casty.inspect.RepairAction;
import dev.casty.tests.deployments.Type.Many;
import dev.casty.tests.deployments.Type.Part;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Drives one actor through its deployments, and tells its {@link Oracle} what happens. */
final class Trial {
    /** Above the size of the changes at which any journal takes a snapshot. */
    private static final int PADDING = 5_000;

    final Releases releases;
    final Oracle oracle;

    /** The writes of the old release after the rollback, and those of them that it refused. */
    final List<Write> attempted = new ArrayList<>();

    final List<Write> refused = new ArrayList<>();

    private final Values values;
    private boolean isRolledBack;

    Trial(Releases releases) {
        this.releases = releases;
        oracle = new Oracle(releases);
        values = new Values(releases.seed());
    }

    /** Returns the actor as the old release runs it at first. */
    Session first(Deployment deployment) {
        return new Session(deployment, releases.before(), Set.of());
    }

    Session deployed(Deployment deployment) {
        return new Session(deployment, releases.after(), Set.of());
    }

    /** The old release's handlers take a third of the messages, and postpone the others. */
    Session rolledBack(Deployment deployment) {
        isRolledBack = true;
        var accepted = EnumSet.allOf(Carrier.class);
        accepted.removeIf(_ -> !values.oneIn(3));
        return new Session(deployment, releases.before(), accepted);
    }

    Session rolledForward(Deployment deployment) {
        isRolledBack = false;
        return new Session(deployment, releases.after(), EnumSet.allOf(Carrier.class));
    }

    /** The actor within one process. */
    final class Session {
        final Oracle oracle = Trial.this.oracle;

        private final Deployment deployment;
        private final Program program;
        private final Instances instances;
        private final Client client;
        private final Set<Carrier> accepted;

        private Session(Deployment deployment, Program program, Set<Carrier> accepted) {
            this.deployment = deployment;
            this.program = program;
            this.accepted = accepted;
            instances = new Instances(program, deployment.loader);
            client = instances.client();
            oracle.note("The " + (program.equals(releases.before()) ? "old" : "new") + " release starts");
            deployment.script.receive(
                    program.name, message -> oracle.received(program, instances.readRecord(message), accepted));
        }

        /** Writes every field, keeping some of the elements that a collection has. */
        void fill() {
            read();
            for (var field : program.fields) {
                var value = oracle.state().child(field.name());
                if (Write.isCollection(field.type()) && !value.children().isEmpty()) {
                    var type = (Many) field.type();
                    write("append", field, withTwin(values.appended(value, type), type));
                } else if (!Write.isCollection(field.type()) && !value.text().isEmpty() && values.oneIn(4)) {
                    write("modify", field, values.modified(value, field.type()));
                } else {
                    write("set", field, values.create(field.type()));
                }
            }
            if (values.oneIn(2)) {
                writeUntilSnapshot();
            }
        }

        /** Sometimes appends an element that the old release can't tell from the last one. */
        private Value withTwin(Value collection, Many type) {
            var last = List.copyOf(collection.children().values()).getLast();
            if (last.children().isEmpty() || !values.oneIn(3)) {
                return collection;
            }
            return type.element().productOf(last).parts().stream()
                    .filter(each -> each.type() instanceof Type.Scalar
                            && releases.added().contains(each.name())
                            && !program.sensitive.contains(each.name())
                            && releases.changedNames().contains(each.name()))
                    .findFirst()
                    .map(each -> values.appended(collection, type, last.with(each.name(), values.create(each.type()))))
                    .orElse(collection);
        }

        /** Sends one message or event of each class. */
        void send() {
            program.carriers.forEach((carrier, type) -> {
                var value = values.create(type);
                var message = instances.create(type, value);
                oracle.sending(carrier, value, program);
                var step = "send " + carrier + " " + value.facts();
                if (carrier.isOutbox()) {
                    oracle.note("  " + step);
                    deployment.enqueue(client, message);
                } else if (!run(step, (actor, ctx) -> List.of(message))) {
                    oracle.notSent(value);
                }
            });
        }

        /** Makes random changes, unless the release refuses to read the state at all. */
        void change() {
            count(Write.OTHER_FIELD, pad(1));
            if (!read()) {
                return;
            }
            var fields = program.fields.stream()
                    .filter(each -> !releases.after().dropped.containsKey(each.name()))
                    .toList();
            for (int i = 0; i < 5; i++) {
                var field = values.oneIn(3) ? fields.getFirst() : values.oneOf(fields);
                var value = oracle.state().child(field.name());
                var write = values.oneOf(Write.of(value, field.type()));
                count(
                        write,
                        write == Write.COPY
                                ? change("copy " + field.name(), actor -> instances.copyCollection(actor, field, value))
                                : write(write.name(), field, write.applyTo(value, field.type(), values)));
                read();
            }
        }

        void writeUntilSnapshot() {
            for (int size : List.of(PADDING, 2 * PADDING, 4 * PADDING, 0)) {
                if (!pad(size)) {
                    return;
                }
            }
        }

        /** The handler clears the sensitive parts that its release has, as the guide asks. */
        void erase() {
            var known = program.parts().map(Part::name).collect(Collectors.toSet());
            var before = oracle.state();
            var after = before.cleared(
                    releases.sensitive().stream().filter(known::contains).collect(Collectors.toSet()));
            oracle.erasing();
            boolean isDone = run("erase", (actor, ctx) -> {
                instances.writeState(actor, before, after);
                ctx.erase();
                return List.of();
            });
            if (isDone) {
                oracle.erased(program);
            }
            count(Write.ERASE, isDone);
            read();
        }

        /** Has the handlers try the messages that they take, but that wait for their time or for an operator. */
        void release() {
            if (accepted.contains(Carrier.REMINDER) && program.carriers.containsKey(Carrier.REMINDER)) {
                deployment.fireReminders(path());
            }
            if (isRolledBack
                    && accepted.contains(Carrier.DEAD_LETTER)
                    && program.carriers.containsKey(Carrier.DEAD_LETTER)) {
                oracle.resending();
                deployment.repair(RepairAction.RESEND, EffectFilter.all().ofActorType(program.name));
            }
        }

        /** Returns whether the actor has answered. */
        boolean read() {
            var state = new AtomicReference<>(Value.NONE);
            boolean isDone = change("read", actor -> state.set(instances.readState(actor)));
            if (isDone) {
                oracle.read(program, state.get());
            } else {
                deployment.cannotActivate(path());
            }
            return isDone;
        }

        void readEvents() {
            try {
                oracle.readEvents(
                        program,
                        client.events(deployment.system).stream()
                                .map(instances::readRecord)
                                .toList());
            } catch (RuntimeException e) {
                oracle.refused(program, messages(e));
            }
        }

        private String path() {
            return "/" + program.name + "-" + Source.KEY;
        }

        private boolean pad(int size) {
            return change(
                    "set padding to " + size + " characters",
                    actor -> instances.set(actor, "padding", "x".repeat(size)));
        }

        private boolean write(String verb, Part field, Value value) {
            var before = oracle.state();
            var after = before.with(field.name(), value);
            boolean isDone = change(
                    verb + " " + field.name() + ", to " + value.facts(),
                    actor -> instances.writeState(actor, before, after));
            oracle.wrote(after, isDone);
            return isDone;
        }

        private boolean change(String step, Consumer<Object> change) {
            return run(step, (actor, ctx) -> {
                change.accept(actor);
                return List.of();
            });
        }

        /** Returns whether the handler has been acknowledged. After a violation, the model is useless and nothing runs. */
        private boolean run(String step, Script.Task task) {
            if (oracle.finding().isPresent()) {
                return false;
            }
            oracle.note("  " + step);
            try {
                client.run(deployment.system, deployment.script.add(task));
                return true;
            } catch (AskException e) {
                oracle.refused(program, messages(e));
                return false;
            }
        }

        private void count(Write write, boolean isDone) {
            if (isRolledBack && oracle.finding().isEmpty()) {
                attempted.add(write);
                if (!isDone) {
                    refused.add(write);
                }
            }
        }
    }

    private static String messages(Throwable failure) {
        return Stream.iterate(failure, each -> each != null, Throwable::getCause)
                .map(Throwable::toString)
                .collect(Collectors.joining(", caused by "));
    }
}

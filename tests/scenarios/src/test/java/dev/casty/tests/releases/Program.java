package dev.casty.tests.releases;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * The declarations of a random program: an emitter with state, a reminder, a delivery, a call and events, and their
 * receivers. Every class and variable has an id that no {@link SourceChange} alters, and that its handlers log.
 */
final class Program {
    /** So few that the components of events often share a name with the parts of keys. */
    static final List<String> NAMES = List.of("owner", "payee", "branch", "cents", "year");

    /** A field, a record component or a part of a key. Its value is its id. */
    static final class Variable {
        final int id;
        String name;
        String type = "int";
        String annotation = "";

        Variable(int id, String name) {
            this.id = id;
            this.name = name;
        }
    }

    /** A record, or an actor with its fields as variables. Its first name is its id. */
    static final class Type {
        final String id;
        final List<Variable> variables = new ArrayList<>();
        final List<Variable> key = new ArrayList<>();

        /** The names under which values may be stored. No check can tell if another variable takes one over. */
        final Set<String> storedNames = new HashSet<>();

        final List<String> dropped = new ArrayList<>();
        String name;
        String annotation = "";
        String prefix = "";
        String extraMembers = "";

        Type(String id) {
            this.id = id;
            name = id;
        }
    }

    /** An actor that can follow the emitter. */
    static final class Follower {
        final Type actor;
        boolean isDurable;
        boolean stashes;
        boolean takesEmitted;
        boolean isListed = true;
        boolean followsTill;
        boolean ignoresRefunds;

        Follower(Type actor) {
            this.actor = actor;
        }
    }

    final Random random;
    private int variables;

    final Type emitter;
    final Type receiver;
    final Type service;

    /** Nested in the emitter. */
    final Type line;

    final Type reminder;
    final Type payment;
    final Type refund;

    /** Nested in the receiver. */
    final Type delivery;

    /** Nested in the service. */
    final Type call;

    final Type reply;

    final List<Follower> followers = new ArrayList<>();

    /** The variables whose values the source discards on purpose. */
    final Set<Integer> droppedIds = new HashSet<>();

    boolean hasResultHandler = true;
    int version = 1;

    Program(long seed) {
        random = new Random(new SplittableRandom(seed).nextLong());
        emitter = keyed(type("Account"), NAMES.subList(0, 1 + random.nextInt(2)));
        receiver = keyed(new Type("Depot"), List.of("number"));
        service = random.nextBoolean() ? keyed(new Type("Bank"), List.of()) : new Type("Bank");
        line = type("Line");
        reminder = type("Expire");
        payment = type("Paid");
        refund = type("Refunded");
        delivery = type("Ship");
        call = type("Charge");
        reply = type("Receipt");
        for (var each : List.of("Ledger", "Archive", "Exporter", "Index")) {
            var parts = emitter.key.stream().map(part -> part.name).filter(_ -> random.nextInt(4) > 0);
            var follower = new Follower(keyed(new Type(each), parts.toList()));
            follower.stashes = each.equals("Archive");
            follower.isDurable = follower.stashes || random.nextBoolean();
            follower.takesEmitted = each.equals("Exporter") || random.nextInt(3) == 0;
            follower.followsTill = follower.takesEmitted && random.nextInt(3) == 0;
            follower.isListed = !each.equals("Index");
            followers.add(follower);
        }
    }

    private Type type(String id) {
        var type = new Type(id);
        var names = new ArrayList<>(NAMES);
        Collections.shuffle(names, random);
        names.subList(0, 2 + random.nextInt(2)).forEach(each -> type.variables.add(variable(type, each)));
        return type;
    }

    private Type keyed(Type actor, List<String> parts) {
        actor.prefix = actor.id.toLowerCase(Locale.ROOT);
        parts.forEach(each -> actor.key.add(variable(actor, each)));
        return actor;
    }

    Variable variable(Type holder, String name) {
        holder.storedNames.add(name);
        return new Variable(++variables, name);
    }

    List<Type> records() {
        return List.of(line, reminder, payment, refund, delivery, call, reply);
    }

    List<Type> actors() {
        return Stream.concat(
                        Stream.of(emitter, receiver, service),
                        followers.stream().map(each -> each.actor))
                .toList();
    }

    /** Returns the actor in which a record is nested. */
    Type enclosing(Type record) {
        return record == delivery ? receiver : record == call || record == reply ? service : emitter;
    }

    <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}

package dev.casty.tests.evolution;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/** An enum, a record or a sealed interface that a random actor declares. */
abstract class Declared implements RandomType {
    final Name name;

    Declared(RandomActorSource actor) {
        name = new Name(actor.newName("T"));
    }

    @Override
    public final String name() {
        return name.toString();
    }

    @Override
    public final void declare(Set<String> declarations) {
        declare("", declarations);
    }

    /**
     * Adds the declaration.
     *
     * @param permittedBy the sealed supertype, or an empty string if there is none
     */
    abstract void declare(String permittedBy, Set<String> declarations);

    private static String clause(String keyword, String permittedBy) {
        return permittedBy.isEmpty() ? "" : " " + keyword + " " + permittedBy;
    }

    /** An enum. A value is the name of a constant. */
    static final class Enumeration extends Declared {
        private final List<Name> constants = new ArrayList<>();

        Enumeration(RandomActorSource actor) {
            super(actor);
            constants.add(new Name(actor.newName("C")));
            constants.add(new Name(actor.newName("C")));
        }

        @Override
        public Object random(RandomGenerator random) {
            return RandomActorSource.oneOf(constants, random);
        }

        @Override
        public String code(Object value) {
            return name + "." + value;
        }

        @Override
        public void change(RandomActorSource actor) {
            switch (actor.random().nextInt(3)) {
                case 0 -> constants.add(new Name(actor.newName("C")));
                case 1 -> Collections.shuffle(constants, actor.random());
                default -> RandomActorSource.oneOf(constants, actor.random()).change(actor.newName("C"));
            }
        }

        // enum T0 implements T1 { C2, @StableName("C3") C4 }
        @Override
        void declare(String permittedBy, Set<String> declarations) {
            declarations.add(constants.stream()
                    .map(each -> each.annotation() + each)
                    .collect(Collectors.joining(
                            ", ",
                            name.annotation() + "enum " + name + clause("implements", permittedBy) + " { ",
                            " }")));
        }
    }

    /** A record. A value maps components to their values, and omits those that were not set. */
    static final class Product extends Declared {
        private final Members components;

        Product(RandomActorSource actor, boolean isKey) {
            super(actor);
            components = new Members(actor, isKey);
        }

        @Override
        public Object random(RandomGenerator random) {
            return components.all().stream()
                    .filter(_ -> random.nextInt(5) > 0)
                    .collect(Collectors.toMap(each -> each, each -> each.kind().random(random)));
        }

        @Override
        public String code(Object value) {
            return components.all().stream()
                    .map(each -> each.code(((Map<?, ?>) value).get(each)))
                    .collect(Collectors.joining(", ", "new " + name + "(", ")"));
        }

        @Override
        public void change(RandomActorSource actor) {
            components.change(actor);
        }

        // record T0(String f1, @StableName("f2") int f3) implements T4 { T0 { f1 = f1 == null ? "cup" : f1; } }
        @Override
        void declare(String permittedBy, Set<String> declarations) {
            components.all().forEach(each -> each.kind().declare(declarations));
            var defaults =
                    components.all().stream().map(Members.Member::orInitial).collect(Collectors.joining());
            declarations.add(components.all().stream()
                    .map(each -> each.declaration(""))
                    .collect(Collectors.joining(
                            ", ",
                            name.annotation() + components.dropped() + "record " + name + "(",
                            ")" + clause("implements", permittedBy) + " { " + name + " { " + defaults + "} }")));
        }
    }

    /** A sealed interface. A value belongs to one of the permitted types. */
    static final class Sum extends Declared {
        private record Alternative(Declared type, Object value) {}

        private final List<Declared> permitted = new ArrayList<>();
        private final boolean isKey;

        Sum(RandomActorSource actor, boolean isKey) {
            super(actor);
            this.isKey = isKey;
            permitted.add(actor.newDeclared(isKey));
            permitted.add(actor.newDeclared(isKey));
        }

        @Override
        public Object random(RandomGenerator random) {
            var type = RandomActorSource.oneOf(permitted, random);
            return new Alternative(type, type.random(random));
        }

        @Override
        public String code(Object value) {
            return ((Alternative) value).type().code(((Alternative) value).value());
        }

        @Override
        public void change(RandomActorSource actor) {
            var one = RandomActorSource.oneOf(permitted, actor.random());
            switch (actor.random().nextInt(5)) {
                case 0 -> permitted.add(actor.newDeclared(isKey));
                case 1 -> Collections.shuffle(permitted, actor.random());
                case 2 -> one.name.change(actor.newName("T"));
                default -> one.change(actor);
            }
        }

        // sealed interface T0 extends T1 {}
        @Override
        void declare(String permittedBy, Set<String> declarations) {
            declarations.add(name.annotation() + "sealed interface " + name + clause("extends", permittedBy) + " {}");
            permitted.forEach(each -> each.declare(name(), declarations));
        }
    }
}

package dev.casty.tests.refs;

import dev.casty.Recipient;
import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import dev.casty.annotation.Union;
import java.util.List;

/** Actors whose message types overlap in every way that matters for unions and narrowed refs. */
final class Shapes {
    sealed interface Shape permits Round, Square {}

    sealed interface Round extends Shape permits Circle, Oval {}

    record Circle(int radius) implements Round {}

    record Oval(int length) implements Round {}

    record Square(int side) implements Shape {}

    record Area(int of) {}

    record Reset() {}

    /** Carries a narrowed ref to send the response to. */
    record TellMe(Recipient<Shape> recipient) {}

    /** Accepts every shape. */
    @Actor
    static final class Board {
        final List<Object> seen;

        Board(List<Object> seen) {
            this.seen = seen;
        }

        @On
        void shape(Shape msg) {
            seen.add(msg);
        }

        @On
        int area(Area msg) {
            return msg.of() * msg.of();
        }
    }

    /** Accepts only round shapes. */
    @Actor
    static final class Rounds {
        final List<Object> seen;

        Rounds(List<Object> seen) {
            this.seen = seen;
        }

        @On
        void round(Round msg) {
            seen.add(msg);
        }

        @On
        void reset(Reset msg) {
            seen.clear();
        }
    }

    /** Responds to the recipient in the message. */
    @Actor
    static final class Teller {
        @On
        void tell(TellMe msg) {
            msg.recipient().send(new Square(4));
        }
    }

    /** A union whose members have disjoint messages. */
    @Union({Board.class, Teller.class})
    interface Everything {}

    /** A nested union. */
    @Union({Everything.class, Counter.class})
    interface More {}

    @Actor
    static final class Counter {
        record Count() {}

        int count;

        @On
        int count(Count msg) {
            return ++count;
        }
    }

    private Shapes() {}
}

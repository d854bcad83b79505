import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Emits;
import dev.casty.annotation.EncodedBy;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Sensitive;
import dev.casty.codec.Codec;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;

final class Unerasable {
    record Go() {}

    @EncodedBy(CardCodec.class)
    static final class Card {
        @Sensitive
        String number = "";
    }

    public static final class CardCodec implements Codec<Card> {
        @Override
        public void write(Packer out, Card card) {
            out.packString(card.number);
        }

        @Override
        public Card read(Unpacker in) {
            var card = new Card();
            card.number = in.unpackString();
            return card;
        }
    }

    @Sensitive
    enum Diagnosis {
        FLU
    }

    @Actor
    @Durable
    @Sensitive
    static final class Secretive { // CASTY-0232 has no effect on Secretive
        String name = "";

        @On
        void go(Go go) {}
    }

    @Actor
    @Durable
    static final class Payer { // CASTY-0232 Card.number is sensitive
        Card card = new Card();

        @On
        void go(Go go) {}
    }

    @Actor
    @Durable
    @Keyed("clinic")
    @Emits(Diagnosis.class)
    static final class Clinic { // CASTY-0232 Diagnosis is sensitive
        @Sensitive
        String patient = "";

        Diagnosis last = Diagnosis.FLU;

        Clinic(String id) {}

        @On
        void go(Go go) {}
    }
}

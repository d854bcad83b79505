package dev.casty.tests.cluster;

import dev.casty.ReplyTo;
import dev.casty.annotation.Actor;
import dev.casty.annotation.EncodedBy;
import dev.casty.annotation.On;
import dev.casty.annotation.Supervised;
import dev.casty.codec.Codec;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import java.io.IOException;

/** Fails payments with various kinds of exception. */
@Actor
@EncodedBy(Till.JammedCodec.class)
@Supervised(maxRestarts = 1_000)
final class Till {
    /** The kind of exception to fail with. */
    enum Way {
        JDK,
        RECORD_LIKE,
        WITH_CAUSE,
        BY_CODEC,
        OTHER_MESSAGE,
        HIDDEN_FIELD
    }

    record Throw(Way way) {}

    record Fail(Way way) {}

    /** Can be rebuilt through its constructor. */
    static final class Overdrawn extends Exception {
        private static final long serialVersionUID = 1;

        private final String account;
        private final int missing;

        Overdrawn(String account, int missing) {
            super(account + " lacks " + missing);
            this.account = account;
            this.missing = missing;
        }

        String account() {
            return account;
        }

        int missing() {
            return missing;
        }
    }

    /** Has a cause. */
    static final class Offline extends RuntimeException {
        private static final long serialVersionUID = 1;

        Offline(String message, Throwable cause) {
            super(message, cause);
        }
    }

    /** Has a custom codec. */
    static final class Jammed extends RuntimeException {
        private static final long serialVersionUID = 1;

        private int drawer;
    }

    static final class JammedCodec implements Codec<Jammed> {
        @Override
        public void write(Packer out, Jammed value) {
            out.packInt(value.drawer);
        }

        @Override
        public Jammed read(Unpacker in) {
            var jammed = new Jammed();
            jammed.drawer = in.unpackInt();
            return jammed;
        }
    }

    /** Cannot be rebuilt, because its constructor would change the message. */
    static final class Polite extends RuntimeException {
        private static final long serialVersionUID = 1;

        Polite(String reason) {
            super("sorry, " + reason);
        }
    }

    /** Cannot be rebuilt, because its field has no accessor. */
    static final class Secretive extends RuntimeException {
        private static final long serialVersionUID = 1;

        private final int secret;

        Secretive(int secret) {
            this.secret = secret;
        }

        @Override
        public String getMessage() {
            return secret > 0 ? "something" : "nothing";
        }
    }

    private static Exception declined(Way way) throws Overdrawn {
        return switch (way) {
            case JDK -> new IllegalStateException("declined");
            case RECORD_LIKE -> throw new Overdrawn("ada", 3);
            case WITH_CAUSE -> throw new Offline("no line", new IOException("cut"));
            case BY_CODEC -> {
                var jammed = new Jammed();
                jammed.drawer = 7;
                yield jammed;
            }
            case OTHER_MESSAGE -> throw new Polite("no change");
            case HIDDEN_FIELD -> throw new Secretive(1);
        };
    }

    @On
    int pay(Throw order) throws Exception {
        throw declined(order.way());
    }

    @On
    void pay(Fail order, ReplyTo<Integer> payer) {
        try {
            payer.fail(declined(order.way()));
        } catch (Exception e) {
            payer.fail(e);
        }
    }
}

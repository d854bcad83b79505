package dev.casty.journal.tool;

import dev.casty.ActorRef;
import dev.casty.annotation.EncodedBy;
import dev.casty.codec.Codec;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/** Recursive values that can grow until they are too deep to be stored. */
final class DeepValues {
    private DeepValues() {}

    /** Immutable, so that a collection of these logs its edits. */
    sealed interface Node {}

    record End() implements Node {}

    record Price(BigDecimal amount, Instant since) implements Node {}

    record Address(ActorRef actor) implements Node {}

    record Link(Node next) implements Node {}

    record Many(List<Node> all) implements Node {}

    record Named(Map<String, Node> byName) implements Node {}

    record Maybe(Optional<Node> value) implements Node {}

    /** A linked list that ends in a value with a custom codec. */
    record Box(Box inner, Onion onion) {}

    @EncodedBy(OnionCodec.class)
    record Onion(int layers) {}

    /** Enters its arrays only when it reads them. */
    static final class OnionCodec implements Codec<Onion> {
        @Override
        public void write(Packer out, Onion value) {
            for (int left = value.layers(); left > 0; left--) {
                out.packArrayHeader(1);
            }
            out.packNil();
        }

        @Override
        public Onion read(Unpacker in) {
            if (in.tryNil()) {
                return new Onion(0);
            }
            in.unpackArrayHeader();
            in.enter();
            int inner = read(in).layers();
            in.leave();
            return new Onion(inner + 1);
        }
    }

    static Node leaf(Random random, ActorRef actor) {
        return switch (random.nextInt(3)) {
            case 0 -> new End();
            case 1 -> new Address(actor);
            default -> new Price(new BigDecimal("1.50"), Instant.EPOCH);
        };
    }

    /** Adds two or three levels. */
    static Node around(Node node, Random random) {
        return switch (random.nextInt(5)) {
            case 0 -> new Many(List.of(node));
            case 1 -> new Named(Map.of("only", node));
            case 2 -> new Maybe(Optional.of(node));
            default -> new Link(node);
        };
    }
}

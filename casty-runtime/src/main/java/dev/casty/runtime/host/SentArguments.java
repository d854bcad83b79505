package dev.casty.runtime.host;

import dev.casty.codec.CodecException;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.spi.ActorType;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The serialized arguments of an actor's constructor, possibly from another version of the application. They are
 * matched to parameters by name, like the components of a record.
 *
 * @param bytes the output of {@link dev.casty.spi.Arguments}
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record SentArguments(byte[] bytes) {
    /** Returns the signature of the constructor for which the arguments were written. */
    public String signature() {
        var in = new Unpacker(Unpooled.wrappedBuffer(bytes));
        in.unpackArrayHeader();
        return in.unpackString();
    }

    /**
     * Rearranges the arguments for a constructor that the class has in this version.
     *
     * @throws CodecException if they satisfy no constructor
     */
    public byte[] fitFor(ActorType<?, ?> type) {
        var signature = signature();
        var here = type.constructors();
        if (here.isEmpty() || here.contains(signature)) {
            return bytes; // a class from an older processor lists no constructors, and reports a mismatch itself
        }
        var sent = Constructor.parse(signature);
        return Constructor.best(here, sent)
                .map(each -> arranged(sent, each))
                .orElseThrow(() -> new CodecException(misfit(type.name(), signature)));
    }

    /** Returns the error message for arguments that satisfy no constructor. */
    public static String misfit(String type, String signature) {
        var parameters = Constructor.parse(signature).parameters();
        var declared = parameters.stream()
                .map(each -> each.type().substring(each.type().lastIndexOf('.') + 1) + " " + each.name())
                .collect(Collectors.joining(", "));
        var passed = parameters.stream().map(each -> each.name() + ", ").collect(Collectors.joining());
        return "nodes of another version create a " + type + " with (" + declared + "), but every constructor in this"
                + " version needs more arguments. Keep a matching constructor until those nodes are gone, as in " + type
                + "(" + declared + ") { this(" + passed + "...); }, or make the new parameter an Optional";
    }

    private byte[] arranged(Constructor sent, Constructor here) {
        var values = values();
        var out = Unpooled.buffer(bytes.length);
        var packer = new Packer(out);
        packer.packArrayHeader(1 + here.parameters().size());
        packer.packString(here.signature());
        for (var each : here.parameters()) {
            int place = sent.placeOf(each.name());
            if (place < 0 || place >= values.size()) {
                packer.packArrayHeader(0); // an empty Optional
            } else {
                out.writeBytes(values.get(place));
            }
        }
        return ByteBufUtil.getBytes(out);
    }

    private List<byte[]> values() {
        var values = new ArrayList<byte[]>();
        var in = new Unpacker(Unpooled.wrappedBuffer(bytes));
        int left = in.unpackArrayHeader() - 1;
        in.unpackString();
        for (; left > 0; left--) {
            int start = in.offset();
            in.skip();
            values.add(Arrays.copyOfRange(bytes, start, in.offset()));
        }
        return values;
    }
}

package dev.casty.benchmarks.micro;

import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.infra.Blackhole;

/** Measures writing and reading a record of three fields with three codecs that produce identical bytes. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(2)
@Warmup(iterations = 4, time = 1)
@Measurement(iterations = 5, time = 1)
public class CodecRoundTrip {
    /** The number of records read from one buffer, just as a network frame contains many messages. */
    private static final int FRAME = 100;

    private final CodecByCasty casty = new CodecByCasty();
    private final CodecByReference reference = new CodecByReference();

    private final ByteBuf out = Unpooled.buffer(256);
    private final Packer packer = new Packer(out);

    // The inputs are non-final fields, so that the JIT compiler can't treat them as constants.
    private int amount = Integer.MAX_VALUE;
    private long price = Long.MAX_VALUE;
    private String article = "ABCD-12345";

    private byte[] bytes = {};
    private ByteBuf in = Unpooled.EMPTY_BUFFER;

    private CodecLine line() {
        return new CodecLine(amount, price, article);
    }

    /** Checks that all three codecs write the same bytes, and prepares the input for reading. */
    @Setup
    public void prepare() {
        var one = ByteBufUtil.getBytes(writeByCasty());
        if (!Arrays.equals(one, ByteBufUtil.getBytes(writeByHand()))
                || !Arrays.equals(one, reference.write(line()).toByteArray())) {
            throw new AssertionError("different bytes");
        }
        bytes = new byte[FRAME * one.length];
        for (int i = 0; i < FRAME; i++) {
            System.arraycopy(one, 0, bytes, i * one.length, one.length);
        }
        in = Unpooled.wrappedBuffer(bytes);
    }

    @Benchmark
    public ByteBuf writeByCasty() {
        out.clear();
        casty.write(packer, line());
        return out;
    }

    @Benchmark
    public ByteBuf writeByHand() {
        out.clear();
        CodecByHand.write(out, line());
        return out;
    }

    @Benchmark
    public Object writeByReference() {
        return reference.write(line());
    }

    /** Uses one unpacker for all records of a frame. */
    @Benchmark
    @OperationsPerInvocation(FRAME)
    public void readByCasty(Blackhole hole) {
        var unpacker = new Unpacker(in);
        for (int i = 0; i < FRAME; i++) {
            hole.consume(casty.read(unpacker));
        }
    }

    @Benchmark
    @OperationsPerInvocation(FRAME)
    public void readByHand(Blackhole hole) {
        in.readerIndex(0);
        for (int i = 0; i < FRAME; i++) {
            hole.consume(CodecByHand.read(in));
        }
    }

    @Benchmark
    @OperationsPerInvocation(FRAME)
    public void readByReference(Blackhole hole) {
        reference.reset(bytes);
        for (int i = 0; i < FRAME; i++) {
            hole.consume(reference.read());
        }
    }
}

package dev.casty.runtime.durable.effects.limit.grant;

import dev.casty.codec.Codec;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.spi.LimitSettings;
import java.util.stream.LongStream;

/**
 * The permits of one limit that a node holds and wants. The counts of held permits are absolute, so a lost report or reply leaks nothing.
 *
 * @param node identifies the process
 * @param isOnlyProcess whether there is no cluster, so that any other holder is a process that has ended
 * @param number increases with each report of the node
 * @param held the permits that the node has, including those that are not used yet
 * @param unused the permits whose attempts have not started
 * @param started the attempts that have started since the last report that was answered
 * @param waitMillis how long the node's oldest delivery has been waiting
 */
public record PermitReport(
        LimitSettings limit,
        long node,
        boolean isOnlyProcess,
        long number,
        int held,
        int unused,
        int started,
        int wanted,
        long waitMillis) {
    /** How long a node keeps its permits without reporting. */
    public static final long LEASE_MILLIS = 30_000;

    /** How long all permits may stay with the same attempts before the limit counts as stalled. */
    public static final long STALL_MILLIS = 60_000;

    /** The reply that grants nothing because the limit is stalled. */
    public static final int STALLED = -1;

    static final Codec<PermitReport> CODEC = new Codec<>() {
        @Override
        public void write(Packer out, PermitReport report) {
            long[] values = {
                report.limit.concurrent(),
                report.limit.starts(),
                report.limit.periodMillis(),
                report.node,
                report.isOnlyProcess ? 1 : 0,
                report.number,
                report.held,
                report.unused,
                report.started,
                report.wanted,
                report.waitMillis
            };
            out.packArrayHeader(1 + values.length);
            out.packString(report.limit.name());
            LongStream.of(values).forEach(out::packLong);
        }

        @Override
        public PermitReport read(Unpacker in) {
            in.unpackArrayHeader();
            return new PermitReport(
                    new LimitSettings(in.unpackString(), in.unpackInt(), in.unpackInt(), in.unpackLong()),
                    in.unpackLong(),
                    in.unpackInt() != 0,
                    in.unpackLong(),
                    in.unpackInt(),
                    in.unpackInt(),
                    in.unpackInt(),
                    in.unpackInt(),
                    in.unpackLong());
        }
    };
}
